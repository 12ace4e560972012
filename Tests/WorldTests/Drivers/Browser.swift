import Foundation

/// A user's browser, as far as forms, cookies and redirects go.
final class Browser {
    struct Page {
        /// After all redirects, without the query.
        let path: String
        let status: Int
        let html: String

        /// The text without markup, on one line.
        var text: String {
            let rest = html.components(separatedBy: "<main").last ?? html
            let main = rest.components(separatedBy: "</main>")[0]
            let pieces = main.split(separator: "<").map { $0.drop { $0 != ">" }.dropFirst() }
            return pieces.joined().split(whereSeparator: \.isWhitespace).joined(separator: " ")
        }

        /// The values of the hidden fields with this name.
        func values(of name: String) -> [String] {
            html.components(separatedBy: #"type="hidden" name="\#(name)" value=""#).dropFirst()
                .map { String($0.prefix { $0 != "\"" }) }
        }
    }

    var port: Int
    private var cookies: [String: String] = [:]
    /// The one that was typed last, for the pages that ask for it again.
    private var password = ""

    init(port: Int) { self.port = port }

    func get(_ path: String) throws -> Page { try follow(.request("GET", path), to: path) }

    func post(_ path: String, _ values: [String: String]) throws -> Page {
        let pairs = values.map { name, value in
            "\(name)=\(value.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "")"
        }
        let type = "Content-Type: application/x-www-form-urlencoded"
        if ["/my/join", "/my/login", "/my/you"].contains(path) {
            password = values["new"] ?? values["password"] ?? password
        }
        let body = pairs.joined(separator: "&")
        let page = try follow(.request("POST", path, [type], body), to: path)
        guard let id = page.values(of: "waitingForm").first, values["waitingForm"] == nil else {
            return page
        }
        return try post(path, ["waitingForm": id, "password": password])
    }

    /// Sends a form with one file.
    func upload(_ lines: [String], to path: String, _ values: [String: String] = [:]) throws -> Page
    {
        let file =
            #"name="file"; filename="table.csv""# + "\r\n\r\n" + lines.joined(separator: "\n")
        let parts = (values.map { "name=\"\($0)\"\r\n\r\n\($1)" } + [file]).map {
            "--part\r\nContent-Disposition: form-data; \($0)\r\n"
        }
        let type = "Content-Type: multipart/form-data; boundary=part"
        return try follow(.request("POST", path, [type], parts.joined() + "--part--\r\n"), to: path)
    }

    private func follow(_ request: Connection.Message, to path: String) throws -> Page {
        var request = request
        request.head += "\r\nSec-Fetch-Site: same-origin"
        request.head += "\r\nCookie: " + cookies.map { "\($0)=\($1)" }.joined(separator: "; ")
        let response = try Connection.exchange(request, port: port)
        for cookie in response.fields("set-cookie") {
            let name = cookie.prefix { $0 != "=" }
            cookies[String(name)] = String(cookie.dropFirst(name.count + 1).prefix { $0 != ";" })
        }
        if response.status == 303, let target = response.fields("location").first {
            return try get(target)
        }
        return Page(
            path: String(path.prefix { $0 != "?" }), status: response.status, html: response.text)
    }
}
