/// The names of the months.
enum MonthName {
    /// English, German, French, Spanish, Portuguese, Italian and Dutch.
    private static let names: [[Substring]] = [
        "january januari janner janvier enero janeiro gennaio",
        "february februari fevrier febrero fevereiro febbraio",
        "march maerz mrz mars marzo marco maart mrt", "aprile avril abril",
        "mayo maio maggio mei", "june juin junio junho giugno", "july juillet julio julho luglio",
        "augustus aout agosto", "september septembre septiembre setiembre setembro settembre",
        "october oktober octobre octubre outubro ottobre", "november novembre noviembre novembro",
        "december dezember decembre diciembre dezembro dicembre",
    ].map { (line: String) in line.split(separator: " ") }

    /// Finnish, Estonian, Polish, Czech, Hungarian, Turkish and Scandinavian. They count only as
    /// listed, because their beginnings are other months and words: `marraskuu` is November.
    private static let wholeNames: [[Substring]] = [
        "tammi jaanuar jaan styczen stycznia leden ocak",
        "helmi veebruar veebr luty lutego unor subat",
        "maalis marts marzec marca brezen marcius mart",
        "huhti aprill kwiecien kwietnia duben aprilis nisan",
        "touko maj maja kveten majus mayıs mayis",
        "kesa juuni czerwiec czerwca cerven junius haziran",
        "heina juuli lipiec lipca cervenec julius temmuz",
        "elo augusti sierpien sierpnia srpen augusztus agustos",
        "syys wrzesien wrzesnia zari szeptember eylul",
        "loka oktoober pazdziernik pazdziernika rijen ekim",
        "marras listopad listopada kasım kasim",
        "joulu detsember dets desember des grudzien grudnia prosinec aralık aralik",
    ].map { (line: String) in line.split(separator: " ") }

    /// From 1, for a name or its first three or more letters.
    static func number(of word: some StringProtocol) -> Int? {
        guard (3...14).contains(word.utf8.count), word.allSatisfy(\.isLetter) else { return nil }
        let plain: String = String(word).withoutAccents
        let ending: String = ["kuu", "kuuta"].first(where: plain.hasSuffix) ?? ""
        let stem: Substring = plain.dropLast(ending.count)
        if let index = wholeNames.firstIndex(where: { $0.contains(stem) }) { return index + 1 }
        let found: [Int] = names.indices.filter { names[$0].contains { $0.hasPrefix(plain) } }
        return found.count == 1 ? found[0] + 1 : nil
    }
}
