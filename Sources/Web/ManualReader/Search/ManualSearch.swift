import Foundation

/// Ranks sections by BM25. Headings, words that share a passage, and guides count extra.
package struct ManualSearch {
    /// The Unicode scalars of a query that are read.
    package static let queryLimit: Int = 200
    private static let wordLimit: Int = 12
    private static let hitsPerTopic: Int = 2
    private static let synonymWeight: Double = 0.75
    /// The stems in a section and in a passage of usual length.
    private static let sectionLength: Double = 80
    private static let passageLength: Double = 20

    /// How well a section matches one word, or the whole query.
    private struct Match {
        var score: Double = 0
        var words: Double = 0
        var passages: [Int: Double] = [:]
    }

    package let query: String
    private var index: SearchIndex { .embedded }

    package init(_ text: String) { query = String(text.unicodeScalars.prefix(Self.queryLimit)) }

    /// Whether the query has a word that the manual lacks, and so may be misspelt.
    package var hasUnknownWord: Bool {
        SearchTerms.words(in: query).contains { index.vocabulary[$0.first]?.contains($0) != true }
    }

    /// The best sections first.
    package func hits(limit: Int) -> [SearchHit] {
        let words: [String] = SearchTerms.words(in: query).filter { SearchTerms.stem($0) != nil }
        let stems: [String] = Set(words.prefix(Self.wordLimit).compactMap(knownStem)).sorted()
        var totals: [Int: Match] = [:]
        for stem in stems {
            for (entry, match) in matches(of: stem) {
                totals[entry, default: Match()].score += match.score
                totals[entry, default: Match()].words += match.words
                totals[entry, default: Match()].passages.merge(match.passages, uniquingKeysWith: +)
            }
        }
        let anchor: String = ManualSection.anchor(for: query)
        let scores: [Int: Double] = totals.reduce(into: [:]) { scores, total in
            let sum: Double = total.value.score + (total.value.passages.values.max() ?? 0)
            let weight: Double = Self.weight(of: index.entries[total.key], anchor: anchor)
            scores[total.key] = sum * total.value.words.squareRoot() * weight
        }
        let marked: Set<String> = Set(stems + stems.flatMap(SearchTerms.synonyms))
        var hits: [SearchHit] = []
        for number in Self.ranked(scores) where hits.count < limit {
            let entry: SearchIndex.Entry = index.entries[number]
            guard hits.count(where: { $0.topic.name == entry.topic.name }) < Self.hitsPerTopic
            else { continue }
            let best: Int = Self.ranked(totals[number]?.passages ?? [:]).first ?? 0
            hits.append(
                SearchHit(
                    topic: entry.topic, section: entry.section,
                    passage: entry.text(from: best), stems: marked))
        }
        return hits
    }

    /// Corrects the spelling of a word that the manual does not have.
    private func knownStem(_ word: String) -> String? {
        guard let stem = SearchTerms.stem(word) else { return nil }
        if index.postings[stem] != nil || !SearchTerms.synonyms(of: stem).isEmpty { return stem }
        guard word.allSatisfy(\.isLetter) else { return nil }
        return Spelling.closest(to: word, among: index.vocabulary[word.first] ?? [])
            .flatMap(SearchTerms.stem)
    }

    /// Each section's best match among a stem and its synonyms.
    private func matches(of stem: String) -> [Int: Match] {
        var found: [Int: Match] = [:]
        for variant in [stem] + SearchTerms.synonyms(of: stem) {
            let likeness: Double = variant == stem ? 1 : Self.synonymWeight
            let weight: Double = likeness * min(rarity(of: stem), rarity(of: variant))
            for (number, posting) in index.postings[variant] ?? [:] {
                let entry: SearchIndex.Entry = index.entries[number]
                var match: Match = found[number, default: Match()]
                match.score = max(match.score, weight * Self.strength(of: posting, in: entry))
                match.words = max(match.words, likeness)
                for passage in posting.passages {
                    let length: Double = Double(entry.lengths[passage]) / Self.passageLength
                    let score: Double = weight / (1 + 0.25 * max(1, length))
                    match.passages[passage] = max(match.passages[passage, default: 0], score)
                }
                // A passage need not repeat the words of its headings.
                for passage in entry.passages.indices where posting.heading + posting.title > 0 {
                    match.passages[passage] = max(match.passages[passage, default: 0], 0.7 * weight)
                }
                found[number] = match
            }
        }
        return found
    }

    private func rarity(of stem: String) -> Double {
        log(1 + Double(index.entries.count) / Double(5 + (index.postings[stem]?.count ?? 0)))
    }

    private static func strength(of posting: SearchIndex.Posting, in entry: SearchIndex.Entry)
        -> Double
    {
        let count: Double = Double(posting.passages.count)
        let length: Double = Double(entry.length) / sectionLength
        let body: Double = count / (count + 0.6 + 0.6 * length)
        return body + 1.2 * posting.heading.squareRoot() + 0.8 * posting.title.squareRoot()
    }

    /// - Parameter anchor: the query as an anchor, to find a heading of several words.
    private static func weight(of entry: SearchIndex.Entry, anchor: String) -> Double {
        if entry.section.anchor == anchor, anchor.contains("-") { return 2 }
        let topic: Topic = entry.topic
        if topic.part.hasPrefix("Internals") { return 0.5 }
        if topic.part.hasPrefix("Reference") { return 0.7 }
        // These touch on every subject, and the guides say more.
        return ["tutorial", "glossary"].contains(topic.name) ? 0.85 : 1
    }

    /// The keys by falling score. Equal scores keep the manual's order.
    private static func ranked(_ scores: [Int: Double]) -> [Int] {
        scores.sorted { $0.value == $1.value ? $0.key < $1.key : $0.value > $1.value }.map(\.key)
    }
}
