/// A part of a request. Commands, forms and token routes each have their own names for them.
package enum RequestField: CaseIterable, Sendable {
    case amount, ranges, vintage, country, offTaker, deviceKind
    case recipient, beneficiary, location, purpose, period
    case price, minimumUnits, units, until
    case minimumSize, maximumSize, commissioned, firstDay, lastDay, frequency, answerBy
    case share, schedule, programme, serialNumber, retirementID, day, document
}
