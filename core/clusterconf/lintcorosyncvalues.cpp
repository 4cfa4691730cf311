// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lintcorosyncvalues.h"

#include "core/clusterconf/lintcorosynckeys.h"
#include "core/clusterconf/vocabulary.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
// Values that the vocabulary does not describe, because the form does not offer them or because
// they depend on the release. The first match counts.
struct ValueRule {
    QStringView path; // a regular expression
    QStringView words = {}; // the accepted words, separated by '|'
    qint64 least = 0; // range of accepted numbers; `most` is 0 if there is none
    qint64 most = 0;
    int major = 0; // the only major version that the rule applies to
};
constexpr qint64 max32 = 0xFFFF'FFFF;
constexpr qint64 max31 = 0x7FFF'FFFF;
constexpr std::array valueRules{
    ValueRule{.path = u"totem.transport", .words = u"udp|udpu|iba", .major = 2},
    ValueRule{
        .path = u"totem.crypto_cipher", .words = u"none|aes256|aes192|aes128|3des", .major = 2},
    ValueRule{.path = u"totem.rrp_mode", .words = u"none|active|passive", .major = 2},
    ValueRule{.path = u"totem.ip_version", .words = u"ipv4|ipv6", .major = 2},
    ValueRule{.path = u"totem.crypto_model", .words = u"nss|openssl|gcrypt", .major = 3},
    ValueRule{.path = u"totem.knet_compression_model",
              .words = u"zlib|lz4|lz4hc|lzo2|lzma|bzip2|zstd",
              .major = 3},
    ValueRule{.path = u"totem.token_warning", .most = 100},
    ValueRule{.path = u"totem.(nodeid|threads|hold|send_join|max_messages|fail_recv_const|"
                      u"seqno_unchanged_const|miss_count_const|heartbeat_failures_allowed|"
                      u"knet_compression_threshold|rrp_\\w+_(timeout|threshold)|"
                      u"interface.knet_ping_precision)",
              .most = max32},
    ValueRule{.path = u"totem.knet_compression_level", .least = -max31, .most = max31},
    ValueRule{.path = u"totem.interface.knet_transport", .words = u"udp|sctp", .major = 3},
    ValueRule{.path = u"totem.interface.ringnumber", .most = 1, .major = 2},
    ValueRule{.path = u"system.(sched_rr|allow_knet_handle_fallback)", .words = u"yes|no"},
    ValueRule{.path = u"system.move_to_root_cgroup", .words = u"yes|no|auto"},
    ValueRule{.path = u"(system.qb_ipc_type|qb.ipc_type)", .words = u"native|shm|socket"},
    ValueRule{.path = u"system.priority", .words = u"max|min", .least = -max31, .most = max31},
    ValueRule{.path = u"logging.(logger_subsys.)?to_(stderr|syslog|logfile)",
              .words = u"yes|no|on|off"},
    ValueRule{.path = u"logging.(logger_subsys.)?debug", .words = u"on|off|trace"},
    ValueRule{.path = u"logging.(logger_subsys.)?(syslog|logfile)_priority",
              .words = u"emerg|alert|crit|err|error|warning|notice|info|debug"},
    ValueRule{.path = u"logging.(logger_subsys.)?syslog_facility",
              .words = u"daemon|local0|local1|local2|local3|local4|local5|local6|local7|auth|"
                       u"authpriv|cron|ftp|kern|lpr|mail|news|syslog|user|uucp"},
    ValueRule{.path = u"logging.timestamp", .words = u"on|off", .major = 2},
    ValueRule{.path = u"logging.timestamp", .words = u"on|off|hires"},
    ValueRule{.path = u"logging.(fileline|function_name|blackbox)", .words = u"on|off"},
    ValueRule{.path = u"quorum.device.net.tls", .words = u"on|off|required|yes|no|1|0"},
    ValueRule{.path = u"quorum.device.net.keep_active_partition_tie_breaker",
              .words = u"on|off|yes|no|1|0"},
    ValueRule{.path = u"quorum.device.net.tie_breaker",
              .words = u"lowest|highest",
              .least = 1,
              .most = max32},
    ValueRule{.path = u"quorum.device.net.port", .least = 1, .most = 65'535},
    ValueRule{.path = u"quorum.device.net.connect_timeout", .least = 1'000, .most = 120'000},
    ValueRule{.path = u"quorum.device.net.force_ip_version", .words = u"0|4|6"},
    ValueRule{.path = u"quorum.device.heuristics.mode", .words = u"on|off|sync|yes|no|1|0"},
    ValueRule{.path = u"quorum.device.heuristics.(sync_)?timeout", .least = 1'000, .most = 120'000},
    ValueRule{.path = u"quorum.device.heuristics.interval", .least = 1'000, .most = 3'600'000},
};

const ValueRule *valueRuleFor(const QString &path, int major)
{
    static const QList<QRegularExpression> patterns = [] {
        QList<QRegularExpression> all;
        for (const ValueRule &rule : valueRules)
            all << QRegularExpression(QRegularExpression::anchoredPattern(rule.path));
        return all;
    }();
    for (size_t i = 0; i < valueRules.size(); ++i) {
        const ValueRule &rule = valueRules.at(i);
        if ((rule.major == 0 || rule.major == major)
            && patterns[qsizetype(i)].match(path).hasMatch())
            return &rule;
    }
    return nullptr;
}

Message invalidChoiceMessage(const CorosyncSetting &setting, const QStringList &words)
{
    return Message::tr("%1 must be one of %2, not “%3”",
                       {setting.key, words.join(u", "_s), setting.value});
}

// Returns an empty message if the value is valid.
Message valueRuleViolation(const CorosyncSetting &setting, const ValueRule &rule)
{
    const QStringList words = rule.words.toString().split(u'|', Qt::SkipEmptyParts);
    // The switches of corosync-qdevice and the syslog priorities ignore case.
    const bool ignoresCase = words.contains(u"1") || words.contains(u"emerg");
    if (words.contains(setting.value, ignoresCase ? Qt::CaseInsensitive : Qt::CaseSensitive))
        return {};
    if (rule.most == 0)
        return invalidChoiceMessage(setting, words);
    bool isNumber = false;
    const qint64 number = setting.value.toLongLong(&isNumber);
    if (isNumber && number >= rule.least && number <= rule.most)
        return {};
    if (!words.isEmpty())
        return Message::tr("%1 must be %2 or a number, not “%3”",
                           {setting.key, words.join(u", "_s), setting.value});
    return Message::tr(
        "%1 must be a number from %2 to %3, not “%4”",
        {setting.key, QString::number(rule.least), QString::number(rule.most), setting.value});
}

Message vocabularyViolation(const CorosyncSetting &setting, const QString &path)
{
    const VocabularyElement *section = Vocabulary::ofSection(path.section(u'.', 0, -2));
    const VocabularyAttribute *known
        = section ? section->attribute(path.section(u'.', -1)) : nullptr;
    if (known && known->kind == ValueKind::Choice && !known->choices.contains(setting.value))
        return invalidChoiceMessage(setting, known->choices);
    if (!known || known->kind != ValueKind::WholeNumber)
        return {};
    bool isNumber = false;
    if (setting.value.toULongLong(&isNumber) <= known->most && isNumber)
        return {};
    return Message::tr("%1 must be an integer, not “%2”", {setting.key, setting.value});
}

void checkSettingValue(CorosyncSheet &sheet, const CorosyncSetting &setting)
{
    static const QRegularExpression validKey(uR"(^[\w./-]+$)"_s);
    const QString path = sheet.conf.pathOf(setting);
    if (!validKey.match(path).hasMatch())
        return sheet.refuse("C30", setting.whole, Message::tr("“%1” is not a valid key", {path}));
    const ValueRule *rule = valueRuleFor(path, sheet.isCorosync2() ? 2 : 3);
    const Message problem
        = rule ? valueRuleViolation(setting, *rule) : vocabularyViolation(setting, path);
    if (problem.isEmpty())
        return;
    if (path.startsWith(u"quorum.device.") && (path.count(u'.') > 2 || setting.key == u"model"))
        sheet.reportQdeviceStartFailure("C30", setting.whole, problem);
    else
        sheet.refuse("C30", setting.whole, problem);
}

// Text copied from a web page; corosync takes the character as a part of the key or the value.
void checkNoBreakSpaces(CorosyncSheet &sheet)
{
    static const QRegularExpression inCode(u"^[^#\\n\\x{A0}]*\\K\\x{A0}"_s,
                                           QRegularExpression::MultilineOption);
    if (const QRegularExpressionMatch found = inCode.match(sheet.conf.text()); found.hasMatch())
        sheet.refuse("C30", {found.capturedStart(), 1},
                     Message::tr("replace this no-break space with a plain space"));
}

void checkLogging(CorosyncSheet &sheet)
{
    for (const int section : sheet.conf.all(u"logging.logger_subsys")) {
        if (!sheet.conf.in(section, u"subsys"))
            sheet.refuse("C30", sheet.conf.sections()[section].head,
                         Message::tr("logger_subsys requires a subsys key"));
    }
}

// Proxmox VE splits the file at white space and expects "name {" and "key: value"
// (parse_conf in PVE/Corosync.pm).
void checkProxmoxVeGrammar(CorosyncSheet &sheet, Severity severity)
{
    static const QRegularExpression pair(uR"(^[^\s:]+:\s+[^\s#]+\s*(#.*)?$)"_s);
    static const QRegularExpression opening(uR"(^\S+\s+\{$)"_s);
    const CorosyncText &conf = sheet.conf;
    const auto report = [&](TextRange at, Message text) {
        sheet.addIssue("C39", severity, at, "pvecm(1)", std::move(text),
                       Message::tr("if this file is for Proxmox VE, pvecm and the web interface "
                                   "cannot read it"));
    };
    const auto fits = [&](const QRegularExpression &form, TextRange at) {
        return form.match(conf.text().sliced(at.start, at.size)).hasMatch();
    };
    for (const CorosyncSetting &setting : conf.settings()) {
        if (!fits(pair, setting.whole))
            report(setting.whole,
                   Message::tr("Proxmox VE requires “%1: VALUE”, with a space after the colon and "
                               "none in the value",
                               {setting.key}));
    }
    QSet<std::pair<int, QString>> seen;
    for (const CorosyncSection &section : conf.sections()) {
        const QString name = section.path.section(u'.', -1);
        if (!fits(opening, section.head))
            report(section.head, Message::tr("Proxmox VE requires a space before “{”"));
        if (seen.contains({section.parent, name}) && name != u"node" && name != u"interface")
            report(section.head, Message::tr("Proxmox VE allows only one %1 section here", {name}));
        seen.insert({section.parent, name});
    }
}
} // namespace

void checkCorosyncValues(CorosyncSheet &sheet)
{
    for (const CorosyncSetting &setting : sheet.conf.settings())
        checkSettingValue(sheet, setting);
    checkNoBreakSpaces(sheet);
    checkLogging(sheet);
    checkIgnoredSettings(sheet);
    if (const std::optional<Severity> severity = sheet.severityOnProxmoxVe())
        checkProxmoxVeGrammar(sheet, *severity);
}
} // namespace Core
