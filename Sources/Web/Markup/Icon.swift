/// Small pictures beside words. They add no information, so screen readers skip them.
package enum Icon: String, CaseIterable, Sendable {
    case bell, chart, check, clock, copy, cross, device, document, dots, down, download, globe, help
    case home, inbox, logOut, menu, money, people, plug, plus, scales, sliders, sort, sun, tag
    case transfer, upload, warning

    /// In the size and colour of the surrounding text.
    package var html: HTML {
        "<svg class=\"icon\" viewBox=\"0 0 24 24\" aria-hidden=\"true\"><path d=\"\(path)\"/></svg>"
    }

    /// In a square that is tinted by a tone's class.
    package func badge(_ tone: HTML = .empty) -> HTML {
        "<span class=\"ic \(tone)\">\(html)</span>"
    }

    private var path: HTML {
        switch self {
        case .bell: "M4 17h16l-2-3v-4a6 6 0 0 0 -12 0v4zM10 21h4"
        case .chart: "M4 4v16h16M8 15l4-5 3 3 5-6"
        case .check: "M5 12l5 5 9-10"
        case .clock: "M3 12a9 9 0 1 0 18 0a9 9 0 1 0 -18 0M12 7v5l3 2"
        case .copy: "M9 9h11v11H9zM5 15H4V4h11v1"
        case .cross: "M6 6l12 12M18 6L6 18"
        case .device: "M5 5h14l2 10H3zM12 5v15M4 10h16M8 20h8"
        case .document: "M6 3h8l4 4v14H6zM9.5 12h5M9.5 16h5"
        case .dots: "M4.5 12h1M11.5 12h1M18.5 12h1"
        case .down: "M7 10l5 5 5-5"
        case .download: "M12 4v11M7 10l5 5 5-5M4 16v4h16v-4"
        case .globe:
            "M3 12a9 9 0 1 0 18 0a9 9 0 1 0 -18 0M3 12h18M12 3c-5 5-5 13 0 18M12 3c5 5 5 13 0 18"
        case .help:
            """
            M3 12a9 9 0 1 0 18 0a9 9 0 1 0 -18 0M9.5 9.5a2.5 2.5 0 1 1 3.5 2.3c-.7.4-1 1-1 \
            1.7M12 17h.1
            """
        case .home: "M4 11l8-7 8 7v9h-5v-6H9v6H4z"
        case .inbox: "M3 13l3-8h12l3 8v6H3zM3 13h5l1 3h6l1-3h5"
        case .logOut: "M10 4H4v16h6M9 12h11M16 8l4 4-4 4"
        case .menu: "M4 7h16M4 12h16M4 17h16"
        case .money: "M3 6h18v12H3zM9.5 12a2.5 2.5 0 1 0 5.0 0a2.5 2.5 0 1 0 -5.0 0"
        case .people:
            """
            M5.5 8a3.5 3.5 0 1 0 7.0 0a3.5 3.5 0 1 0 -7.0 0M2.5 20c.5-4 3-5.5 6.5-5.5s6 1.5 6.5 \
            5.5M16 5a3.3 3.3 0 0 1 0 6M18.5 15c1.8.8 2.7 2.4 3 5
            """
        case .plug: "M9 3v5M15 3v5M6 8h12v4a6 6 0 0 1-12 0zM12 18v3"
        case .plus: "M12 5v14M5 12h14"
        case .scales: "M12 4v16M7 20h10M5 7h14M5 7l-2.5 6h5zM19 7l-2.5 6h5z"
        case .sliders:
            """
            M4 7h9M19 7h1M4 17h1M11 17h9M13.5 7a2.5 2.5 0 1 0 5.0 0a2.5 2.5 0 1 0 -5.0 0M5.5 \
            17a2.5 2.5 0 1 0 5.0 0a2.5 2.5 0 1 0 -5.0 0
            """
        case .sort: "M12 5v14M7 14l5 5 5-5"
        case .sun:
            """
            M8 12a4 4 0 1 0 8 0a4 4 0 1 0 -8 0M12 2v3M12 19v3M2 12h3M19 12h3M5 5l2 2M17 17l2 2M5 \
            19l2-2M17 7l2-2
            """
        case .tag: "M3 4h8l10 10-7 7L3 11zM7.5 8h.1"
        case .transfer: "M4 8h14l-3-3M20 16H6l3 3"
        case .upload: "M12 15V4M7 9l5-5 5 5M4 16v4h16v-4"
        case .warning: "M12 4l9.5 16h-19zM12 10v4M12 17h.1"
        }
    }

    /// The logo of all pages.
    package static let logo: HTML = """
        <svg width="26" height="26" viewBox="0 0 24 24" aria-hidden="true">\
        <circle class="logo-sun" cx="12" cy="12" r="11"/>\
        <path class="logo-bolt" d="M13.5 4 7 13.5h4.2L10.3 20 17 10.3h-4.3z"/></svg>
        """
}
