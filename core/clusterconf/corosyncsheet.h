// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/corosyncfacts.h"

// What the rules of a corosync.conf read and where they write, for these rules alone. Their
// sources: corosync's own reader and checks (coroparse.c, totemconfig.c, votequorum.c), its manual
// pages, and what Proxmox VE does with the file.
namespace Core
{
inline constexpr auto corosyncManual = "corosync.conf(5)";
inline constexpr auto votequorumManual = "votequorum(5)";

class CorosyncSheet
{
public:
    CorosyncSheet(const CorosyncText &read, const LintContext &known, CorosyncRelease checkedFor)
        : conf(read), context(known), release(checkedFor)
    {
    }

    const CorosyncText &conf;
    const LintContext &context;
    const CorosyncRelease release;
    const QList<NodelistEntry> nodes = nodelistOf(conf);
    const QString transport = transportOf(conf, release);
    QList<Finding> findings;

    void tell(const char *id, Severity severity, TextRange at, const char *source, Message text,
              Message reason = {})
    {
        findings << Finding{
            QString::fromLatin1(id),     severity, std::move(text),  {}, conf.span(at),
            QString::fromLatin1(source), {},       std::move(reason)};
    }
    void refuse(const char *id, TextRange at, Message text)
    {
        tell(id, Severity::Blocker, at, corosyncManual, std::move(text),
             Message::tr("corosync %1 does not start with this file", {majorVersion()}));
    }
    void stopsQdevice(const char *id, TextRange at, Message text)
    {
        tell(id, Severity::Error, at, "corosync-qdevice(8)", std::move(text),
             Message::tr("corosync-qdevice does not start"));
    }
    bool isCorosync2() const { return release == CorosyncRelease::V2; }
    QString majorVersion() const { return QString::number(isCorosync2() ? 2 : 3); }
    // Of a rule that holds on Proxmox VE only. None: the file is not for Proxmox VE.
    std::optional<Severity> severityOnProxmoxVe() const
    {
        if (context.byPacemaker)
            return std::nullopt;
        if (context.byProxmoxVe || looksLikeProxmoxVe(conf))
            return Severity::Error;
        return conf.find(u"totem.config_version") ? std::optional(Severity::Warning) : std::nullopt;
    }
    // What was told last is put right by that setting.
    void fixBy(const QString &path, const QString &value)
    {
        if (const std::optional<TextEdit> edit = settingCorosync(conf, path, value))
            findings.last().fix
                = Fix{Message::tr("set %1 to %2", {path.section(u'.', -1), value}), {*edit}};
    }
    TextRange place(QStringView path) const
    {
        const CorosyncSetting *setting = conf.find(path);
        return setting ? setting->whole : TextRange{};
    }
    // Of a section; its place where it is missing is the first line.
    TextRange head(QStringView path) const
    {
        const QList<int> sections = conf.all(path);
        return sections.isEmpty() ? TextRange{} : conf.sections()[sections.first()].head;
    }
    // A part of a file, as people paste it, lacks what stands elsewhere.
    bool isWhole() const
    {
        return !context.runningCorosync.isEmpty()
            || (conf.has(u"totem")
                && (conf.has(u"nodelist")
                    || (conf.has(u"totem.interface") && conf.has(u"quorum"))));
    }
    std::optional<int> number(QStringView path) const
    {
        bool good = false;
        const int value = conf.value(path).toInt(&good);
        return good ? std::optional(value) : std::nullopt; // what is none has its own finding
    }
};
} // namespace Core
