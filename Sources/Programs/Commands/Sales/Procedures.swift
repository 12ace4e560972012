import ArgumentParser
import LedgerSchema

/// The commands of all procedures, by their groups.
enum Procedures {
    typealias Usage = (procedure: Procedure, example: String)

    static let sale: [any ParsableCommand.Type] = [
        ProcedureCommand<Request>.self, ProcedureCommand<Counter>.self,
        ProcedureCommand<Agree>.self, ProcedureCommand<Accept>.self, ProcedureCommand<Invoice>.self,
        ProcedureCommand<Credit>.self, ProcedureCommand<Receipt>.self,
        ProcedureCommand<Refund>.self, ProcedureCommand<Paid>.self,
        ProcedureCommand<Deliver>.self, ProcedureCommand<Cancel>.self,
        ProcedureCommand<Message>.self, ProcedureCommand<Dispute>.self,
        ProcedureCommand<Release>.self, ProcedureCommand<Extend>.self, ProcedureCommand<Share>.self,
    ]
    static let page: [any ParsableCommand.Type] = [ProcedureCommand<Publish>.self]
    static let document: [any ParsableCommand.Type] = [
        ProcedureCommand<Send>.self, ProcedureCommand<Withdraw>.self,
    ]
    static let device: [any ParsableCommand.Type] = [
        ProcedureCommand<Suspend>.self, ProcedureCommand<Reinstate>.self,
    ]
    static let account: [any ParsableCommand.Type] = [
        ProcedureCommand<Recover>.self, ProcedureCommand<Veto>.self, ProcedureCommand<Declare>.self,
        ProcedureCommand<Sponsor>.self,
    ]

    enum Request: ProcedureName {
        static let usage: Usage = (.request, "--project 38 --quantity 5MWh --billing Nordwind")
    }
    enum Counter: ProcedureName { static let usage: Usage = (.counter, "41 --price 24.50") }
    enum Agree: ProcedureName { static let usage: Usage = (.agree, "41") }
    enum Accept: ProcedureName {
        static let usage: Usage = (
            .accept, "41 --invoice-number 7 --address Kisumu --bank KCB-1234"
        )
    }
    enum Invoice: ProcedureName {
        static let usage: Usage = (
            .invoice, "41 --invoice-number 8 --address Kisumu --bank KCB-1234"
        )
    }
    enum Credit: ProcedureName { static let usage: Usage = (.credit, "41 --invoice-number C-7") }
    enum Receipt: ProcedureName { static let usage: Usage = (.receipt, "41 --amount 60.00") }
    enum Refund: ProcedureName { static let usage: Usage = (.refund, "41 --amount 16.00") }
    enum Paid: ProcedureName { static let usage: Usage = (.paid, "41") }
    enum Deliver: ProcedureName { static let usage: Usage = (.deliver, "41") }
    enum Cancel: ProcedureName { static let usage: Usage = (.cancel, "41") }
    enum Message: ProcedureName { static let usage: Usage = (.message, "41 --note Thanks") }
    enum Dispute: ProcedureName {
        static let usage: Usage = (.dispute, "41 --note Undelivered --file bank.pdf")
    }
    enum Release: ProcedureName { static let usage: Usage = (.release, "40") }
    enum Publish: ProcedureName {
        static let group: String? = "project"
        static let usage: Usage = (
            .publish, "--name Schools --devices D1..9 --file roof.jpg --consent yes"
        )
    }
    enum Send: ProcedureName {
        static let usage: Usage = (
            .send, "--to A7 --subject Schools --devices D1..9 --file ownership=deed.pdf"
        )
    }
    enum Withdraw: ProcedureName { static let usage: Usage = (.withdraw, "52") }
    enum Suspend: ProcedureName { static let usage: Usage = (.suspend, "D5 --reason duplicate") }
    enum Reinstate: ProcedureName { static let usage: Usage = (.reinstate, "D5") }
    enum Declare: ProcedureName {
        static let usage: Usage = (.declare, "--own-attributes yes --not-traded yes")
    }
    enum Done: ProcedureName {
        static let usage: Usage = (.finishStep, "EAC104-2026-1..4 --file answer.pdf")
    }
    enum Extend: ProcedureName { static let usage: Usage = (.extend, "41") }
    enum Sponsor: ProcedureName { static let usage: Usage = (.changeSponsor, "--to A6") }
    enum Share: ProcedureName { static let usage: Usage = (.share, "41") }
    enum Recover: ProcedureName { static let usage: Usage = (.recover, "--allow-recovery yes") }
    enum Veto: ProcedureName { static let usage: Usage = (.veto, "--key solar.key --account A3") }
}
