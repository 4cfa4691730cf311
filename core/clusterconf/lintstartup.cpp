// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lintstartup.h"

#include "core/clusterconf/corosyncfacts.h"

#include <QRegularExpression>

#include <algorithm>
#include <cstdlib>
#include <limits>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr int noLimit = std::numeric_limits<int>::max();

// Empty if the element (-1) or the attribute is missing.
QString valueAt(const Document &document, int element, QStringView name)
{
    return element < 0 ? QString() : document.elements().at(element).value(name);
}

// The logging elements that apply to corosync. The other daemons ignore a bad value.
QList<int> corosyncLoggers(const Document &document)
{
    QList<int> daemons = document.all({u"logging", u"logging_daemon"});
    daemons.removeIf(
        [&document](int daemon) { return valueAt(document, daemon, u"name") != u"corosync"; });
    return document.all({u"logging"}) + daemons;
}

// For a valid address: 224.0.0.0/4 or ff00::/8.
bool isMulticastAddress(const QString &address)
{
    static const QRegularExpression prefix(uR"(^((22[4-9]|23\d)\.|ff[[:xdigit:]]{2}:))"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    return address.contains(prefix);
}

class StartupRules
{
public:
    explicit StartupRules(LintSheet &sheet) : m_sheet(sheet) { }

    void checkToken(int totem);
    void checkTotem(int totem);
    void checkRings();
    void checkCmanNumbers();
    void checkInterfaces(int totem);
    void checkLogger(int logger);
    void checkFile(const StartupFile &file);

private:
    // An attribute of an element. `element` is -1 if the attribute is not set.
    struct Setting {
        int element = -1;
        QStringView name = {};
    };
    QString text(Setting setting) const
    {
        return valueAt(m_sheet.document, setting.element, setting.name);
    }
    // corosync reads numbers with atoi(), and treats 0 as "use the default".
    int numberOr(Setting setting, int fallback) const
    {
        const int number = leadingNumber(text(setting)).value_or(0);
        return number == 0 ? fallback : number;
    }
    Setting firstPresentSetting(std::initializer_list<Setting> settings) const;
    bool isBroadcast() const
    {
        return text({m_cman, u"transport"}) == u"udpb" || text({m_cman, u"broadcast"}) == u"yes";
    }
    bool isUnicast() const { return text({m_cman, u"transport"}) == u"udpu"; }

    void refuse(Setting setting, Message problem);
    void reportValueOutOfRange(Setting setting, int least, int most);
    void checkRange(Setting setting, int least, int most);
    void checkWord(Setting setting, const QString &words,
                   Qt::CaseSensitivity letterCase = Qt::CaseSensitive);
    void checkAddress(Setting address);
    void checkPort(Setting port);

    LintSheet &m_sheet;
    const int m_cman = m_sheet.document.indexOf({u"cman"});
    const bool m_hasTwoRings
        = !m_sheet.all({u"clusternodes", u"clusternode", u"altname"}).isEmpty();
    const bool m_usesIpv6 = std::ranges::any_of(m_sheet.nodes, [this](int node) {
        return addressKind(m_sheet.nameOf(node)) == AddressKind::Ipv6;
    });
};

StartupRules::Setting
StartupRules::firstPresentSetting(std::initializer_list<Setting> settings) const
{
    for (const Setting setting : settings) {
        if (setting.element >= 0 && m_sheet.at(setting.element).attribute(setting.name))
            return setting;
    }
    return {};
}

void StartupRules::refuse(Setting setting, Message problem)
{
    m_sheet.addIssue("conf.startup", Severity::Error, m_sheet.place(setting.element, setting.name),
                     "corosync 1.4", std::move(problem), cmanWillNotStart());
}

void StartupRules::reportValueOutOfRange(Setting setting, int least, int most)
{
    const QString name = setting.name.toString();
    if (most == noLimit)
        return refuse(setting,
                      Message::tr("%1 must be at least %2, not “%3”",
                                  {name, QString::number(least), text(setting)}));
    refuse(setting,
           Message::tr("%1 must be a number from %2 to %3, not “%4”",
                       {name, QString::number(least), QString::number(most), text(setting)}));
}

void StartupRules::checkRange(Setting setting, int least, int most)
{
    const int number = numberOr(setting, least);
    if (number < least || number > most)
        reportValueOutOfRange(setting, least, most);
}

void StartupRules::checkWord(Setting setting, const QString &words, Qt::CaseSensitivity letterCase)
{
    if (firstPresentSetting({setting}).element >= 0
        && !words.split(u", "_s).contains(text(setting), letterCase))
        refuse(setting,
               Message::tr("%1 must be one of %2, not “%3”",
                           {setting.name.toString(), words, text(setting)}));
}

// The retransmit interval is token / (retransmits + 0.2). The hold time, 80 % of that less 10 ms,
// must be at least 30 ms (totemconfig.c).
void StartupRules::checkToken(int totem)
{
    const Setting retransmits{totem, u"token_retransmits_before_loss_const"};
    checkRange(retransmits, 1, noLimit);
    const qint64 least = qint64(numberOr(retransmits, 4)) * 50 + 10;
    const int token = numberOr({totem, u"token"}, 10'000);
    if (token > 0 && token < least)
        refuse({totem, u"token"},
               Message::tr(
                   "the token timeout is %1 ms, but corosync requires %2 ms for %3 retransmits",
                   {QString::number(token), QString::number(least),
                    QString::number(numberOr(retransmits, 4))}));
}

void StartupRules::checkTotem(int totem)
{
    constexpr int shortestTimeout = 30; // ms
    constexpr int smallestFrame = 200; // corosync crashes if its headers do not fit
    constexpr int largestFrame = 10'000;
    constexpr int queueBytes = 1024 * 1024;
    checkRange({totem, u"consensus"}, shortestTimeout, noLimit);
    checkRange({totem, u"join"}, shortestTimeout, noLimit);
    checkRange({totem, u"rrp_problem_count_threshold"}, 2, noLimit);
    checkRange({totem, u"netmtu"}, smallestFrame, largestFrame);
    const int frame = std::clamp(numberOr({totem, u"netmtu"}, 1500), smallestFrame, largestFrame);
    checkRange({totem, u"max_messages"}, 1, queueBytes / frame);
    checkWord({totem, u"rrp_mode"},
              m_hasTwoRings ? u"active, passive"_s : u"none, active, passive"_s);
}

// The address must be of the nodes' family even with udpu. Proxmox VE 3 resolves names to IPv4.
void StartupRules::checkAddress(Setting address)
{
    const AddressKind kind = addressKind(text(address));
    if (address.element < 0 || isBroadcast() || kind == AddressKind::HostName)
        return;
    if (kind != (m_usesIpv6 ? AddressKind::Ipv6 : AddressKind::Ipv4)
        || !(isUnicast() || isMulticastAddress(text(address))))
        refuse(address,
               Message::tr("“%1” is not an %2 multicast address",
                           {text(address), m_usesIpv6 ? u"IPv6"_s : u"IPv4"_s}));
}

void StartupRules::checkPort(Setting port)
{
    constexpr int highestPort = 65'535;
    const int number = numberOr(port, 0);
    if (port.element >= 0 && (number < 1 || number > highestPort))
        reportValueOutOfRange(port, 1, highestPort);
}

// The order of precedence is that of get_nodename in cman-preconfig.c.
void StartupRules::checkRings()
{
    constexpr int defaultPort = 5405;
    const int first = m_sheet.document.indexOf({u"cman", u"multicast"});
    const int second = m_sheet.document.indexOf({u"cman", u"altmulticast"});
    const Setting address = firstPresentSetting({{first, u"addr"}});
    const Setting port = firstPresentSetting({{m_cman, u"port"}, {first, u"port"}});
    checkAddress(address);
    checkPort(port);
    if (isUnicast() && leadingNumber(text({first, u"ttl"})).value_or(1) != 1)
        refuse({first, u"ttl"}, Message::tr("ttl cannot be used with the udpu transport"));
    for (const int altname : m_sheet.all({u"clusternodes", u"clusternode", u"altname"})) {
        const Setting otherAddress = firstPresentSetting({{altname, u"mcast"}, {second, u"addr"}});
        const Setting otherPort = firstPresentSetting({{altname, u"port"}, {second, u"port"}});
        checkAddress(otherAddress);
        checkPort(otherPort);
        const qint64 distance
            = qint64(numberOr(port, defaultPort)) - numberOr(otherPort, defaultPort);
        if (!isBroadcast() && otherAddress.element >= 0 && text(address) == text(otherAddress)
            && std::abs(distance) < 2)
            refuse(otherAddress,
                   Message::tr(
                       "the two rings require different addresses, or ports at least 2 apart"));
    }
}

// cman adds one interface for the node's name and one for its <altname>, beside those in the file.
void StartupRules::checkInterfaces(int totem)
{
    const QList<int> rings = m_sheet.document.children(totem, u"interface");
    const QString mode = text({totem, u"rrp_mode"});
    const bool hasFreeRing
        = rings.size() == 1 && (mode == u"active" || mode == u"passive") && !m_hasTwoRings;
    for (const int ring : rings) {
        if (!hasFreeRing || numberOr({ring, u"ringnumber"}, 0) != 1) {
            refuse({ring},
                   Message::tr("this interface conflicts with the rings that cman defines; use "
                               "<multicast> and <altname> instead"));
            continue;
        }
        checkPort({ring, u"mcastport"});
        if (!isUnicast())
            checkAddress({ring, u"mcastaddr"});
    }
}

// The schema on the nodes requires digits only.
void StartupRules::checkCmanNumbers()
{
    for (const QStringView name : {u"quorum_dev_poll", u"shutdown_timeout", u"ccsd_poll"}) {
        const Setting setting = firstPresentSetting({{m_cman, name}});
        bool isNumber = false;
        const qint64 number = text(setting).toLongLong(&isNumber);
        if (setting.element >= 0 && (!isNumber || number < 0))
            m_sheet.addIssue("conf.startup", Severity::Error, m_sheet.place(m_cman, name),
                             "cluster.rng",
                             Message::tr("“%1” must be a whole number, not “%2”",
                                         {name.toString(), text(setting)}));
    }
}

// Follows the checks in mainconfig.c, with the names from logsys.c.
void StartupRules::checkLogger(int logger)
{
    for (const QStringView name : {u"to_syslog", u"to_logfile"})
        checkWord({logger, name}, u"yes, no, on, off"_s);
    checkWord({logger, u"debug"}, u"on, off, trace"_s);
    for (const QStringView name : {u"syslog_priority", u"logfile_priority"})
        checkWord({logger, name}, u"emerg, alert, crit, err, error, warning, notice, info, debug"_s,
                  Qt::CaseInsensitive);
    checkWord({logger, u"syslog_facility"},
              u"auth, cron, daemon, kern, lpr, mail, news, syslog, "
              u"user, uucp, local0, local1, local2, local3, local4, local5, local6, local7"_s,
              Qt::CaseInsensitive);
}

void StartupRules::checkFile(const StartupFile &file)
{
    if (!file.path.startsWith(u'/') || file.path.endsWith(u'/'))
        return m_sheet.addIssue(
            "conf.startup", Severity::Error, file.place, "corosync 1.4",
            Message::tr("“%1” is not the absolute path of a file", {file.path}));
    const QString required = file.use == StartupFile::Use::Key
        ? file.path
        : file.path.left(file.path.lastIndexOf(u'/') + 1);
    if (required != u"/var/log/" && required != u"/var/log/cluster/")
        m_sheet.addIssue(
            "conf.path", Severity::Warning, file.place, "corosync 1.4",
            Message::tr("%1 must exist on every node", {required}),
            Message::tr("cman does not start without it; activation checks the reachable nodes"));
}
} // namespace

QList<StartupFile> startupFiles(const Document &document)
{
    QList<StartupFile> files;
    const bool usesKey = valueAt(document, document.indexOf({u"totem"}), u"secauth") != u"off";
    for (const int section : document.all({u"cman"}) + document.all({u"totem"})) {
        const ConfAttribute *key = document.elements().at(section).attribute(u"keyfile");
        if (usesKey && key && key->value != u"/var/lib/pve-cluster/corosync.authkey")
            files.append({StartupFile::Use::Key, key->value, key->range});
    }
    for (const int logger : corosyncLoggers(document)) {
        if (const ConfAttribute *log = document.elements().at(logger).attribute(u"logfile"))
            files.append({StartupFile::Use::Log, log->value, log->range});
    }
    return files;
}

void checkStartup(LintSheet &sheet)
{
    StartupRules rules(sheet);
    for (const int totem : sheet.all({u"totem"})) {
        rules.checkToken(totem);
        rules.checkTotem(totem);
        rules.checkInterfaces(totem);
    }
    rules.checkRings();
    rules.checkCmanNumbers();
    for (const int logger : corosyncLoggers(sheet.document))
        rules.checkLogger(logger);
    for (const StartupFile &file : startupFiles(sheet.document))
        rules.checkFile(file);
}
} // namespace Core
