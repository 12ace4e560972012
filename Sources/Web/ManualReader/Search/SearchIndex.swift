/// The sections in which each stem occurs.
struct SearchIndex: Sendable {
    struct Entry: Sendable {
        let topic: Topic
        let section: ManualSection
        let passages: [String]
        /// The number of stems in each passage.
        let lengths: [Int]
        let length: Int

        /// A passage, and the next one if it only introduces that.
        func text(from passage: Int) -> String {
            let rest: ArraySlice<String> = passages.dropFirst(passage)
            return rest.prefix(rest.first?.last == ":" ? 2 : 1).joined(separator: " ")
        }
    }

    /// The occurrences of one stem in one section.
    struct Posting: Sendable {
        /// The part of the heading's stems that it makes up.
        var heading: Double = 0
        /// The same for the page's title and name.
        var title: Double = 0
        /// The passage's index for each occurrence.
        var passages: [Int] = []
    }

    /// Built at the first search.
    static let embedded: SearchIndex = SearchIndex(ManualBook.embedded)

    private(set) var entries: [Entry] = []
    /// By stem, then by the index of the entry.
    private(set) var postings: [String: [Int: Posting]] = [:]
    /// All words by their first letter, in alphabetical order.
    private(set) var vocabulary: [Character?: [String]] = [:]
    private var stemsByWord: [String: String?] = [:]

    private init(_ book: ManualBook) {
        for topic in book.topics {
            for section in topic.sections where !section.blocks.isEmpty { add(section, of: topic) }
        }
        vocabulary = Dictionary(grouping: stemsByWord.keys.sorted(), by: \.first)
    }

    private mutating func add(_ section: ManualSection, of topic: Topic) {
        var found: [String: Posting] = [:]
        let title: Set<String> = Set(stems(in: topic.title + " " + topic.name))
        for stem in title { found[stem, default: Posting()].title = 1 / Double(title.count) }
        let heading: [String] = stems(in: section.heading.plainText)
        for stem in heading { found[stem, default: Posting()].heading = 1 / Double(heading.count) }
        let passages: [String] = section.blocks.flatMap(\.passages)
        var lengths: [Int] = []
        for (index, passage) in passages.enumerated() {
            let stems: [String] = stems(in: passage)
            lengths.append(stems.count)
            for stem in stems { found[stem, default: Posting()].passages.append(index) }
        }
        for (stem, posting) in found { postings[stem, default: [:]][entries.count] = posting }
        entries.append(
            Entry(
                topic: topic, section: section, passages: passages, lengths: lengths,
                length: lengths.reduce(0, +)))
    }

    private mutating func stems(in text: String) -> [String] {
        SearchTerms.words(in: text).compactMap { word in
            if let known = stemsByWord[word] { return known }
            let stem: String? = SearchTerms.stem(word)
            stemsByWord.updateValue(stem, forKey: word)
            return stem
        }
    }
}
