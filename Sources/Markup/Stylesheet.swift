import Primitives

/// The one stylesheet of all pages.
///
/// Text and frames keep a contrast of at least 4.5 : 1 and 3 : 1 with what is behind them (WCAG 2.2
/// AA) in the light and in the dark. Colours are never the only sign of anything.
package enum Stylesheet {
    package static let bytes = Array(
        (base + head + parts + tables + graphics + certificates + lists + forms + narrow + paper)
            .utf8)

    /// Its address, which changes with its content, so that a new page never meets an old style.
    package static let path = "/style.css?v=" + Digest.sha256(bytes).hex.prefix(8)

    private static let base = """
        :root{color-scheme:light dark;--bg:#f7f8f6;--card:#fff;--fg:#14201b;--soft:#55635c;
        --line:#7d8a83;--faint:#e0e5e1;--panel:#eef2ef;--ink:#0c4a36;--ink-fg:#fff;--sun:#f2a900;
        --sun-fg:#2a1d00;--link:#0b6b4c;--tint:#e6f2ec;--good:#0b6b4c;--spent:#4a3f8f;
        --spent-tint:#eceafa;--wait:#7a4a00;--wait-tint:#fdf1da;--bad:#a8201a;--bad-tint:#fdeceb;
        --limit:#b3261e;--c0:#e39b00;--c1:#2f6fb3;--c2:#1d8a5f;--c3:#8a4fa3;--c4:#9c3a4b;
        --c5:#4d6b7a}
        @media screen and (prefers-color-scheme:dark){:root{--bg:#0f1513;--card:#18211d;
        --fg:#e7eeea;--soft:#a3b2aa;--line:#74857c;--faint:#2a3731;--panel:#1f2a25;--ink-fg:#eafff5;
        --sun:#ffc43d;--link:#7fd6b0;--tint:#1b3229;--good:#7fd6b0;--spent:#c5bdf7;
        --spent-tint:#292447;--wait:#f0bd72;--wait-tint:#3a2c12;--bad:#f5a29c;--bad-tint:#3d1c1a;
        --limit:#f28b82;--c0:#ffc43d;--c1:#6aa5e0;--c2:#62b887;--c3:#c08ad6;--c4:#d97d8b;
        --c5:#8aa9b8}}
        *{box-sizing:border-box}
        html{font:100%/1.5 Inter,system-ui,-apple-system,"Segoe UI",Roboto,sans-serif;
        background:var(--bg);color:var(--fg);-webkit-text-size-adjust:100%}
        body{margin:0;overflow-wrap:anywhere}
        .wrap{max-width:72rem;margin:0 auto;padding:0 1.25rem}
        a{color:var(--link)}a>bdi{text-decoration:inherit}
        h1{font-size:1.7rem;line-height:1.2;letter-spacing:-.01em;margin:1.75rem 0 .5rem}
        h2{font-size:1.05rem;font-weight:650;margin:0 0 .75rem}
        h3{font-size:1rem;margin:1rem 0 .25rem}
        code{font:.9em ui-monospace,Menlo,Consolas,monospace}pre{white-space:pre-wrap}
        time{white-space:nowrap}
        :focus-visible{outline:3px solid var(--link);outline-offset:2px}
        main:focus{outline:none}
        .skip{position:absolute;left:-99rem;background:var(--card);padding:.5rem 1rem}
        .skip:focus{left:1rem;top:.5rem;z-index:1}

        """

    /// Above every page, and the question at the beginning of the first one.
    private static let head = """
        header{background:var(--card);border-bottom:1px solid var(--faint)}
        header .wrap{display:flex;flex-wrap:wrap;align-items:center;gap:0 1.5rem;min-height:3.75rem}
        .logo{display:flex;gap:.5rem;align-items:center;font-weight:700;color:inherit;
        text-decoration:none;padding:.5rem 0}
        .logo-sun{fill:#f2a900}.logo-bolt{fill:#0c4a36}
        nav{flex:1 1 auto;min-width:0}
        nav ul{display:flex;gap:1.25rem;margin:0;padding:0;list-style:none}
        nav a{display:inline-block;color:var(--soft);font-weight:500;text-decoration:none;
        padding:1.05rem 0;border-bottom:2px solid transparent}
        nav a:hover{color:var(--fg)}
        nav a[aria-current]{color:var(--fg);border-color:var(--sun)}
        header [role=search]{flex:0 1 19rem}
        header:has(.plain) nav{order:3;flex-basis:100%}
        header:has(.plain) .logo{margin-inline-end:auto}
        header .screen:not(form){margin-inline-start:auto}
        .hero{background:var(--ink);color:var(--ink-fg);padding:2.5rem 0 4.5rem}
        .hero h1{font-size:2rem;letter-spacing:-.02em;margin:0 0 .4rem}
        .hero p{margin:0 0 1.25rem}.hero a{color:inherit}
        .find{display:flex;gap:.5rem;max-width:44rem;background:var(--card);color:var(--fg);
        border-radius:.75rem;padding:.4rem}
        .find input{border-color:transparent;background:none;padding:.6rem .8rem}
        .find button{border:0;background:var(--sun);color:var(--sun-fg);font-weight:650;
        padding:.6rem 1.3rem}
        .hero .hint{font-size:.9rem;margin:.6rem 0 0}

        """

    private static let parts = """
        form{display:flex;gap:.5rem;align-items:center;min-width:0}
        input{flex:1;min-width:0;width:100%}
        label{flex:none}
        input,button,select{font:inherit;color:inherit;background:var(--card);
        border:1px solid var(--line);border-radius:.5rem;padding:.4rem .7rem;min-height:2.6rem}
        ::placeholder{color:var(--soft);opacity:1}
        :placeholder-shown{text-overflow:ellipsis}
        button{background:var(--panel);cursor:pointer}
        footer,caption,figcaption,dt,.note,.sub,.when{color:var(--soft)}
        .lead{font-size:1.1rem;max-width:48rem;margin:.25rem 0 1rem;text-wrap:pretty}
        .button{display:inline-block;background:var(--ink);color:var(--ink-fg);border-radius:.5rem;
        padding:.6rem 1rem;font-weight:600;text-decoration:none}
        .badge{font-size:.85rem;font-weight:600;border-radius:1rem;padding:.15rem .7rem;
        white-space:nowrap;display:inline-block;vertical-align:.1em;letter-spacing:0}
        .good{color:var(--good)}.spent{color:var(--spent)}
        .waiting{color:var(--wait)}.bad{color:var(--bad)}
        .badge,.ic,.good.answer{background:var(--tint)}
        .badge.spent,.ic.spent,.spent.answer{background:var(--spent-tint)}
        .badge.waiting,.ic.waiting,.waiting.answer{background:var(--wait-tint)}
        .badge.bad,.ic.bad,.bad.answer{background:var(--bad-tint)}
        main section,main>.facts,main>.scroll,main>details,.card{background:var(--card);
        border:1px solid var(--faint);border-radius:.9rem;padding:1.1rem 1.25rem;margin:1rem 0;
        min-width:0}
        .facts{margin:0}
        .facts div{display:grid;grid-template-columns:minmax(7rem,14rem) 1fr;gap:.2rem 1rem;
        padding:.4rem 0;border-top:1px solid var(--faint)}
        .facts div:first-child{border:0}
        .facts dd{margin:0}
        .grid{display:grid;gap:1rem;grid-template-columns:repeat(12,minmax(0,1fr));
        margin:1rem 0}
        main .grid>*{margin:0}
        .w3{grid-column:span 3}.w4{grid-column:span 4}.w5{grid-column:span 5}.w6{grid-column:span 6}
        .w7{grid-column:span 7}
        .grid.up{margin-top:-2.75rem}
        .number{font-size:1.9rem;font-weight:700;letter-spacing:-.02em;line-height:1.3;
        font-variant-numeric:tabular-nums}
        .number small{font-size:1rem;font-weight:500;letter-spacing:0;color:var(--soft)}
        .feed,.life{list-style:none;margin:0;padding:0}
        .feed li{display:flex;gap:.75rem;padding:.65rem 0;border-top:1px solid var(--faint)}
        .feed li:first-child{border:0;padding-top:0}
        .feed li>span:nth-child(2){flex:1;min-width:0}
        .sub{display:block;font-size:.92rem}
        .when{font-size:.88rem;white-space:nowrap}
        .ic{flex:none;width:2rem;height:2rem;border-radius:.55rem;color:var(--link);display:grid;
        place-items:center}
        .ic.spent{color:var(--spent)}.ic.waiting{color:var(--wait)}.ic.bad{color:var(--bad)}
        .ic svg{width:1.1rem;min-width:0;fill:none;stroke:currentColor;stroke-width:2;
        stroke-linecap:round;stroke-linejoin:round}
        .tiles{display:grid;grid-template-columns:repeat(auto-fill,minmax(12rem,1fr));gap:.75rem;
        margin:1rem 0}
        .tiles div{display:flex;flex-direction:column-reverse;justify-content:flex-end;
        background:var(--card);border:1px solid var(--faint);border-radius:.9rem;padding:.8rem 1rem}
        .tiles dd{margin:0;font-size:1.25rem;font-weight:650;font-variant-numeric:tabular-nums;
        overflow-wrap:normal}
        .lines{margin:0;padding:0;list-style:none}.lines li+li{margin-top:.35rem}
        .next{margin:1rem 0}
        footer{font-size:.9rem;padding:1rem 0 2rem}footer p{margin:.4rem 0}
        summary{cursor:pointer;padding:.2rem 0;font-weight:600}
        .copy::before{content:attr(aria-label)}
        .copy{min-height:0;padding:.05rem .5rem;font-size:.8rem;margin-inline-start:.4rem}

        """
}
