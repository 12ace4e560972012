extension Stylesheet {
    /// Charts, maps, diagrams and printed codes.
    static let graphics = """
        svg{display:block;width:100%;min-width:52rem;height:auto}
        .map svg,svg.code,.area,.logo svg,svg.chart{min-width:0}
        .logo svg{width:1.6rem}
        .map{max-width:52rem}
        .land{fill:var(--faint);stroke:var(--card);stroke-width:.4}
        .here{fill:var(--sun)}
        .mark{fill:none;stroke:var(--limit);stroke-width:2}
        .area .fill{fill:var(--sun);opacity:.22}.area .edge{fill:none;stroke:var(--c0);
        stroke-width:2;stroke-linejoin:round}
        .chart text.soft{font-size:15px}
        @media(max-width:44rem){.area text.soft{font-size:20px}.chart text.soft{font-size:22px}}
        svg.code{width:8.5rem;flex:none}
        .paper{fill:#fff}.ink{fill:#000}
        .local{color:var(--soft)}
        svg text{unicode-bidi:isolate;
        font:13px system-ui,-apple-system,"Segoe UI",Roboto,sans-serif;fill:var(--fg)}
        svg .soft{fill:var(--soft);font-size:12px}
        svg .axis{stroke:var(--line);stroke-width:1}
        svg .bar{fill:var(--c0)}svg .expected{fill:var(--soft);opacity:.25}
        svg .limit{stroke:var(--limit);stroke-width:2;stroke-dasharray:5 3;fill:none}
        svg .limit-text{fill:var(--limit);font-size:12px}
        .s0{fill:var(--c0)}.s1{fill:var(--c1)}.s2{fill:var(--c2)}
        .s3{fill:var(--c3)}.s4{fill:var(--c4)}.s5{fill:var(--c5)}
        .mint{fill:var(--soft)}.owned{fill:var(--good)}
        .redeemed{fill:var(--spent)}.retired{fill:var(--wait)}.faulty{fill:var(--bad)}
        .flow{fill-opacity:.3}
        figure{margin:0}

        """

    /// A certificate's answer and its life, and statements.
    static let certificates = """
        .answer{display:flex;gap:1rem;align-items:center;flex-wrap:wrap;border-radius:.9rem;
        padding:1.1rem 1.25rem;margin:1rem 0}
        .answer>span:nth-child(2){flex:1 1 20rem;color:var(--fg)}
        .answer strong{display:block;font-size:1.2rem}
        .spent.answer strong{color:var(--spent)}.good.answer strong{color:var(--good)}
        .waiting.answer strong{color:var(--wait)}.bad.answer strong{color:var(--bad)}
        .answer .ic{background:none}
        .life li{display:grid;grid-template-columns:2rem minmax(0,1fr) auto;gap:0 .9rem;
        padding-bottom:1.3rem;position:relative}
        .life li:last-child{padding-bottom:0}
        .life li:not(:last-child)::before{content:"";position:absolute;left:.95rem;top:2.2rem;
        bottom:.2rem;width:2px;background:var(--faint)}
        .about div{display:flex;justify-content:space-between;gap:1rem;padding:.35rem 0;border:0}
        .about dt{flex:none}.about dd{text-align:end}
        .card details{border-top:1px solid var(--faint);margin-top:.75rem;padding-top:.5rem}
        .permalink{display:flex;gap:1rem;align-items:flex-start;justify-content:space-between}
        .permalink>div{flex:1 1 12rem;min-width:0}
        .whom{font-size:1.6rem;font-weight:700;line-height:1.25;margin:.25rem 0}
        @media not print{.statement{background:var(--card);border:1px solid var(--faint);
        border-top:.4rem solid var(--sun);border-radius:.9rem;padding:1.25rem 1.75rem;
        margin:1rem 0}}
        @media(max-width:30rem){.statement{padding:.75rem 1rem}}
        @media(max-width:44rem){.answer .button{width:100%;text-align:center}
        .life li{grid-template-columns:2rem minmax(0,1fr)}.life .when{grid-column:2}}

        """
}
