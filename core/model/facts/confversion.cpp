// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/confversion.h"

#include "core/model/facts/firstof.h"

namespace Core
{
std::optional<ConfPlace> confPlaceOf(QStringView text)
{
    const ConfPlace place = stateFromName<ConfPlace>(text);
    return word(place) == text ? std::optional(place) : std::nullopt;
}

bool ConfVersion::isAt(ConfPlace place) const
{
    return std::ranges::any_of(
        stays, [place](const ConfPeriod &stay) { return stay.place == place && !stay.until; });
}

quint32 highestNumber(const ConfVersions &versions)
{
    quint32 highest = 0;
    for (const ConfVersion &version : versions) {
        const bool wasActive = std::ranges::any_of(
            version.stays, [](const ConfPeriod &stay) { return stay.place != ConfPlace::Pending; });
        if (wasActive)
            highest = std::max(highest, version.number.value_or(0));
    }
    return highest;
}

Expected<ConfVersion> findConfVersion(const ConfVersions &versions, QStringView name)
{
    const bool byId = name.startsWith(u'@');
    bool isNumber = false;
    const qint64 number = (byId ? name.mid(1) : name).toLongLong(&isNumber);
    ConfVersions found;
    for (const ConfVersion &version : versions) {
        if (isNumber && number > 0
            && (byId ? version.id == number : qint64(version.number.value_or(0)) == number))
            found << version;
    }
    // Prefers the only well-formed match, as the user rarely means a malformed version.
    if (std::ranges::count(found, true, &ConfVersion::wellFormed) == 1)
        return *firstWith(found, &ConfVersion::wellFormed, true);
    if (found.size() == 1)
        return found.constFirst();
    if (found.isEmpty())
        return failure(
            ErrorKind::Refused,
            Message::tr("version %1 of cluster.conf is not in the history", {name.toString()}));
    QStringList ids;
    for (const ConfVersion &version : std::as_const(found))
        ids << u'@' + QString::number(version.id);
    return failure(
        ErrorKind::Refused,
        Message::tr("%1 different files had version %2; specify one of %3",
                    {qint64(found.size()), name.toString(), ids.join(QStringLiteral(", "))}));
}
} // namespace Core
