// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lintcorosynckeys.h"

#include "core/base/nearmiss.h"
#include "core/model/facts/firstof.h"

#include <QRegularExpression>
#include <QSet>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr qsizetype mostResults = 100; // the search for a near name is slow

struct SectionKeys {
    QStringView path;
    QStringView keys; // of corosync 2 and 3, corosync-qdevice and pcs
};

constexpr std::array keysBySection{
    SectionKeys{
        u"totem",
        u"version config_version cluster_name nodeid clear_node_high_bit transport ip_version "
        u"ip_dscp link_mode netmtu threads secauth key keyfile crypto_model crypto_cipher "
        u"crypto_hash crypto_type token token_warning token_coefficient token_retransmit "
        u"token_retransmits_before_loss_const hold join send_join consensus merge downcheck "
        u"fail_recv_const seqno_unchanged_const heartbeat_failures_allowed max_network_delay "
        u"window_size max_messages miss_count_const block_unlisted_ips "
        u"cancel_token_hold_on_retransmit knet_mtu knet_pmtud_interval knet_compression_model "
        u"knet_compression_level knet_compression_threshold rrp_mode rrp_problem_count_timeout "
        u"rrp_problem_count_threshold rrp_problem_count_mcast_threshold rrp_token_expired_timeout "
        u"rrp_autorecovery_check_timeout vsftype cluster_uuid"},
    SectionKeys{
        u"totem.interface",
        u"linknumber ringnumber bindnetaddr broadcast mcastaddr mcastport ttl knet_link_priority "
        u"knet_ping_interval knet_ping_timeout knet_ping_precision knet_pong_count knet_transport"},
    SectionKeys{u"totem.interface.member", u"memberaddr"},
    SectionKeys{u"nodelist", u""},
    SectionKeys{u"nodelist.node",
                u"name nodeid quorum_votes ring0_addr ring1_addr ring2_addr ring3_addr ring4_addr "
                u"ring5_addr ring6_addr ring7_addr"},
    SectionKeys{u"quorum",
                u"provider votes expected_votes expected_votes_tracking two_node wait_for_all "
                u"last_man_standing last_man_standing_window auto_tie_breaker "
                u"auto_tie_breaker_node allow_downscale leaving_timeout"},
    SectionKeys{u"quorum.device", u"model votes timeout sync_timeout master_wins"},
    SectionKeys{u"quorum.device.net",
                u"host port tls algorithm tie_breaker connect_timeout force_ip_version "
                u"keep_active_partition_tie_breaker"},
    SectionKeys{u"quorum.device.heuristics", u"mode timeout sync_timeout interval"},
    SectionKeys{u"logging",
                u"to_stderr to_syslog to_logfile logfile logfile_priority syslog_facility "
                u"syslog_priority debug timestamp fileline function_name blackbox"},
    SectionKeys{
        u"system",
        u"qb_ipc_type sched_rr priority move_to_root_cgroup allow_knet_handle_fallback state_dir"},
};
// Their keys are not checked.
constexpr QStringView otherSections = u"logging.logger_subsys logging.logging_daemon resources "
                                      u"uidgid nozzle qb service amf aisexec";

void reportIgnored(CorosyncSheet &sheet, TextRange at, const QString &name,
                   const QStringList &known)
{
    const QString meant = closestSpelling(name, known);
    sheet.addIssue("C30", Severity::Warning, at, corosyncManual,
                   meant.isEmpty() ? Message::tr("“%1” is unknown here", {name})
                                   : Message::tr("“%1” is unknown here; the nearest name is “%2”",
                                                 {name, meant}),
                   Message::tr("corosync ignores it"));
}

void checkSectionNames(CorosyncSheet &sheet)
{
    const QStringList unchecked = otherSections.toString().split(u' ');
    QStringList known = unchecked;
    for (const SectionKeys &section : keysBySection)
        known << section.path.toString();
    for (const CorosyncSection &section : sheet.conf.sections()) {
        const QString parent = section.path.section(u'.', 0, -2);
        const bool isChecked = section.path.contains(u'.')
            ? firstWith(keysBySection, &SectionKeys::path, parent) != nullptr
            : sheet.isWhole();
        if (isChecked && sheet.findings.size() <= mostResults && !known.contains(section.path))
            reportIgnored(sheet, section.head, section.path, known);
    }
}

void checkMisreadValue(CorosyncSheet &sheet, const CorosyncSetting &setting, const QString &path)
{
    static const QRegularExpression comment(uR"(\s+#.*)"_s);
    static const QStringList yesOrNo{u"totem.clear_node_high_bit"_s, u"totem.block_unlisted_ips"_s,
                                     u"totem.cancel_token_hold_on_retransmit"_s,
                                     u"totem.interface.broadcast"_s};
    const auto warn = [&](const Message &text) {
        sheet.addIssue("C30", Severity::Warning, setting.whole, corosyncManual, text);
    };
    if (setting.value.contains(comment)
        && !setting.key.endsWith(u"_addr")) // C33 checks the addresses

        warn(Message::tr(
            "corosync reads the comment as part of the value of %1; move it to its own line",
            {setting.key}));
    else if (path == u"totem.secauth" && setting.value != u"on" && setting.value != u"off")
        warn(Message::tr("%1 must be one of %2, not “%3”",
                         {setting.key, u"on, off"_s, setting.value}));
    else if (yesOrNo.contains(path) && setting.value != u"yes" && setting.value != u"no")
        warn(Message::tr("%1 must be one of %2, not “%3”",
                         {setting.key, u"yes, no"_s, setting.value}));
}
} // namespace

void checkIgnoredSettings(CorosyncSheet &sheet)
{
    QSet<int> reportedLines;
    for (const Finding &finding : std::as_const(sheet.findings)) {
        if (finding.id == u"C30" && finding.span)
            reportedLines << finding.span->line;
    }
    checkSectionNames(sheet);
    for (const CorosyncSetting &setting : sheet.conf.settings()) {
        if (sheet.findings.size() > mostResults)
            return;
        const QString path = sheet.conf.pathOf(setting);
        const SectionKeys *section
            = firstWith(keysBySection, &SectionKeys::path, path.section(u'.', 0, -2));
        if (!section || path.startsWith(u"quorum.device.heuristics.exec_")
            || (!reportedLines.isEmpty()
                && reportedLines.contains(sheet.conf.span(setting.whole).line)))
            continue;
        const QString key = path.section(u'.', -1);
        if (section->keys.split(u' ').contains(key))
            checkMisreadValue(sheet, setting, path);
        else
            reportIgnored(sheet, setting.whole, key, section->keys.toString().split(u' '));
    }
}
} // namespace Core
