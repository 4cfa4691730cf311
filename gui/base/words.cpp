// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/words.h"

#include <QCoreApplication>
#include <QLocale>

#include <array>

namespace Gui::Words
{
namespace
{
struct Text {
    Q_DECLARE_TR_FUNCTIONS(Gui::Words)
public:
    // The name of each state, in enum order.
    static constexpr const char *contacts[]{
        QT_TR_NOOP("not polled yet"), QT_TR_NOOP("connecting"),
        QT_TR_NOOP("connected"),      QT_TR_NOOP("unreachable"),
        QT_TR_NOOP("unreachable"),    QT_TR_NOOP("waiting for your input"),
        QT_TR_NOOP("login refused")};
    static constexpr const char *members[]{QT_TR_NOOP("membership unknown"),
                                           QT_TR_NOOP("joining"),
                                           QT_TR_NOOP("online"),
                                           QT_TR_NOOP("leaving"),
                                           QT_TR_NOOP("not in the cluster"),
                                           QT_TR_NOOP("lost"),
                                           QT_TR_NOOP("disallowed")};
    static constexpr const char *powers[]{QT_TR_NOOP("unknown"), QT_TR_NOOP("off"),
                                          QT_TR_NOOP("on"), QT_TR_NOOP("cycling")};
    static constexpr const char *guests[]{QT_TR_NOOP("unknown"), QT_TR_NOOP("stopped"),
                                          QT_TR_NOOP("running"), QT_TR_NOOP("paused"),
                                          QT_TR_NOOP("disk error")};
    static constexpr const char *links[]{QT_TR_NOOP("cluster"), QT_TR_NOOP("replication"), "IPMI",
                                         "iSCSI", QT_TR_NOOP("quorum server")};
};

// Ages are shown in whole seconds: tenths would be outdated before they are read, and would cause
// needless repaints.
QString ageText(std::chrono::milliseconds age)
{
    if (age >= std::chrono::seconds(10))
        return Core::durationText(age);
    return Text::tr("%1 s").arg(QLocale().toString(age.count() / 1000));
}

// A machine is reported as silent after two seconds; a more recent response counts as fresh.
bool isJustNow(std::chrono::milliseconds age)
{
    return age < std::chrono::seconds(2);
}
} // namespace

QString contact(const Core::Contact &contact)
{
    const bool keyChanged = contact.error && contact.error->kind == Core::ErrorKind::HostKeyChanged;
    return contact.state == Core::ContactState::Refused && keyChanged
        ? Text::tr("host key not trusted")
        : Text::tr(Text::contacts[size_t(contact.state)]);
}

QString member(Core::MemberState state)
{
    return Text::tr(Text::members[size_t(state)]);
}

QString power(Core::PowerState state)
{
    return Text::tr(Text::powers[size_t(state)]);
}

QString power(const Core::Observed<Core::BmcState> &view)
{
    if (!view.error)
        return power(view.value ? view.value->power : Core::PowerState::Unknown);
    const Core::ErrorKind kind = view.error->kind;
    if (kind == Core::ErrorKind::Unreachable || kind == Core::ErrorKind::Timeout)
        return Text::tr("no response");
    return kind == Core::ErrorKind::AuthRefused ? Text::tr("login refused")
        : kind == Core::ErrorKind::Refused      ? Text::tr("refused")
                                                : power(Core::PowerState::Unknown);
}

QString guest(const Core::GuestView &view)
{
    return view.isSuspended ? Text::tr("suspended") : Text::tr(Text::guests[size_t(view.state)]);
}

QString linkKind(Core::LinkKind kind)
{
    return Text::tr(Text::links[size_t(kind)]);
}

QString machines(const QList<Core::NodeName> &names)
{
    QStringList texts;
    for (const Core::NodeName &name : names)
        texts << name.text();
    return texts.join(QStringLiteral(", "));
}

QString observer(const Core::Observer &observer)
{
    const auto *node = std::get_if<Core::NodeName>(&observer);
    return node ? node->text() : Text::tr("this workstation");
}

QString speed(int megabits)
{
    const QLocale locale;
    if (megabits >= 1000)
        return Text::tr("%1 Gb/s").arg(locale.toString(megabits / 1000.0, 'g', 3));
    return Text::tr("%1 Mb/s").arg(locale.toString(megabits));
}

QString percent(double value, int decimals)
{
    return Text::tr("%1 %").arg(QLocale().toString(value, 'f', decimals));
}

QString ago(std::chrono::milliseconds age)
{
    return isJustNow(age) ? Text::tr("just now") : Text::tr("%1 ago").arg(ageText(age));
}

QString seen(std::chrono::milliseconds age)
{
    return isJustNow(age) ? Text::tr("seen just now") : Text::tr("seen %1 ago").arg(ageText(age));
}

QString clock(const QDateTime &utc)
{
    return QLocale().toString(utc.toLocalTime().time(), QStringLiteral("HH:mm:ss"));
}

QString clockMinutes(const QDateTime &utc)
{
    return QLocale().toString(utc.toLocalTime().time(), QStringLiteral("HH:mm"));
}

QString moment(const QDateTime &utc)
{
    //: day of the month, short name of the month, time; as QLocale writes them
    return QLocale().toString(utc.toLocalTime(), Text::tr("d MMM HH:mm"));
}

QString milliseconds(std::chrono::microseconds time)
{
    return Text::tr("%1 ms").arg(QLocale().toString(double(time.count()) / 1000, 'f', 1));
}

QString joined(const QStringList &parts)
{
    QStringList kept;
    for (const QString &part : parts) {
        if (!part.isEmpty())
            kept << part;
    }
    return kept.join(QStringLiteral(" · "));
}
} // namespace Gui::Words
