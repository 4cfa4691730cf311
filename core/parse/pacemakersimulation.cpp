// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/pacemakersimulation.h"

#include "core/model/facts/firstof.h"
#include "core/parse/cibresources.h"
#include "core/parse/cursor.h"
#include "core/parse/pacemaker.h"
#include "core/parse/settingclasses.h"
#include "core/parse/xmltext.h"

#include <algorithm>

namespace Core
{
namespace
{
struct ScriptSection {
    QByteArray kind;
    NodeName node;
    QByteArray body;
    QByteArray interim = {}; // the body of an "interim" section that follows it
};

// `first` is the kind of section that must open the text.
QList<ScriptSection> scriptSections(QByteArrayView text, const char *first)
{
    QList<ScriptSection> sections;
    for (const QByteArray &line : text.toByteArray().split('\n')) {
        if (line.startsWith("== ")) {
            const QByteArrayList words = line.simplified().split(' ');
            sections.append({words.value(1), NodeName(QString::fromUtf8(words.value(2))), {}});
        } else if (!sections.isEmpty()) {
            sections.last().body += line + '\n';
        }
    }
    for (qsizetype i = sections.size() - 1; i > 0; --i) {
        if (sections[i].kind != "interim")
            continue;
        const QByteArray body = sections.takeAt(i).body;
        sections[i - 1].interim = body;
    }
    if (sections.isEmpty() || sections.first().kind != first)
        throw failure(ErrorKind::ParseFailed,
                      Message::tr("The section “%1” is missing", {QString::fromLatin1(first)}));
    return sections;
}

PacemakerStatus statusIn(const ScriptSection &section)
{
    Expected<PacemakerStatus> status = parseCrmMon(section.body);
    if (!status)
        throw tl::unexpected(status.error());
    if (status->answer.code != 0)
        throw failure(ErrorKind::ParseFailed, message("%1", {status->answer.message}));
    return *status;
}

// " * Restart    web   ( n2 )  due to required db start"
PacemakerSimulation simulationIn(const ScriptSection &section)
{
    PacemakerSimulation simulation{.after = statusIn(section)};
    if (!section.interim.isEmpty())
        simulation.interim = statusIn({.body = section.interim});
    for (const QByteArray &line : section.body.split('\n')) {
        const QByteArrayList words = line.simplified().split(' ');
        if (words.size() < 3 || words[0] != "*" || line.contains("(blocked)"))
            continue;
        const QString id = baseId(QString::fromUtf8(words[2]));
        if (words[1] == "Restart")
            simulation.restarted << id;
        else if (words[1] == "Migrate")
            simulation.migrated << id;
    }
    return simulation;
}

// The lines are cut out of a document, so each is read as an element of its own.
class FencingConfigReader
{
public:
    void read(const QByteArray &line)
    {
        if (line.startsWith("</"))
            m_inResource = false;
        if (!line.startsWith('<') || line.startsWith("</") || !line.endsWith('>'))
            return;
        const QByteArray element = line.endsWith("/>") ? line : line.chopped(1) + "/>";
        XmlText xml{QByteArrayView(element)};
        if (!xml.next())
            return;
        if (xml.name() == u"nvpair")
            takeParameter(xml.attribute("name"), xml.attribute("value"));
        else if (xml.name() == u"fencing-level")
            m_fencer.levels.append(
                {xml.attribute("target"), xml.attribute("target-pattern"),
                 xml.attribute("target-attribute"),
                 xml.attribute("devices").remove(u' ').split(u',', Qt::SkipEmptyParts)});
        else
            beginResource(xml, !line.endsWith("/>"));
    }

    PacemakerFencer result() const
    {
        PacemakerFencer fencer = m_fencer;
        fencer.watchdogFencing = m_hasWatchdog && !fencer.watchdogTimeout.isEmpty();
        for (const Resource &resource : m_resources) {
            const Resource *base = firstWith(m_resources, &Resource::id, resource.templateId);
            const Resource &typed = base ? *base : resource;
            if (resource.isTemplate || !typed.isStonith)
                continue;
            StonithDevice device{resource.id, typed.agent, typed.parameters};
            device.parameters.insert(resource.parameters);
            if (m_leavesNodeOff)
                device.parameters.insert(QStringLiteral("pcmk_reboot_action"),
                                         QStringLiteral("off"));
            fencer.devices << device;
        }
        return fencer;
    }

private:
    struct Resource {
        QString id;
        QString agent;
        QString templateId;
        bool isStonith = false;
        bool isTemplate = false;
        QMap<QString, QString> parameters;
    };

    void beginResource(const XmlText &xml, bool hasChildren)
    {
        m_resources.append({.id = xml.readRequired("id"),
                            .agent = xml.attribute("type"),
                            .templateId = xml.attribute("template"),
                            .isStonith = xml.attribute("class") == u"stonith",
                            .isTemplate = xml.name() == u"template"});
        m_inResource = hasChildren;
    }

    void takeParameter(const QString &name, const QString &value)
    {
        const bool nonZero
            = std::ranges::any_of(value, [](QChar c) { return c.isDigit() && c != u'0'; });
        if (m_inResource)
            m_resources.last().parameters.insert(name, value);
        else if (name == u"have-watchdog")
            m_hasWatchdog = value == u"true";
        else if (name.endsWith(u"-watchdog-timeout"))
            m_fencer.watchdogTimeout = nonZero ? value : QString();
        else if (name == u"stonith-action" || name == u"fencing-action")
            m_leavesNodeOff = value != u"reboot";
        else if (name == u"stonith-timeout" || name == u"fencing-timeout")
            m_fencer.fenceTimeout = value;
        else if (name == u"priority-fencing-delay")
            m_fencer.priorityDelay = nonZero ? value : QString();
        else if (name == u"transition-delay")
            m_fencer.transitionDelay = nonZero ? value : QString();
    }

    PacemakerFencer m_fencer;
    QList<Resource> m_resources;
    bool m_inResource = false;
    bool m_hasWatchdog = false;
    bool m_leavesNodeOff = false;
};

// One id per line, and a summary such as "1 fence device found".
QStringList deviceIdsIn(const QByteArray &listing)
{
    QStringList ids;
    for (const QByteArray &line : listing.split('\n')) {
        const QByteArray id = line.trimmed();
        if (!id.isEmpty() && !id.contains(' '))
            ids << baseId(QString::fromUtf8(id));
    }
    return ids;
}

// "SCOPE KEY VALUE OWNER", separated by tabs.
UncheckedSettings uncheckedCibSettings(const QByteArray &listing)
{
    UncheckedSettings found;
    for (Lines lines(listing); lines.nextNonBlank();) {
        lines.limit(found.size());
        const QStringList fields = QString::fromUtf8(lines.line()).split(u'\t');
        addIfUnchecked(found,
                       {.scope = fields.value(0),
                        .key = fields.value(1),
                        .value = fields.value(2),
                        .owner = fields.value(3)});
    }
    return found;
}
} // namespace

Expected<PacemakerPredictions> parsePacemakerPredictions(QByteArrayView text)
{
    return parsed([&] {
        const QList<ScriptSection> sections = scriptSections(text, "basis");
        PacemakerPredictions predictions{.basis = statusIn(sections.first())};
        for (const ScriptSection &section : sections) {
            if (section.kind == "node-loss")
                predictions.nodeLoss.insert(section.node, simulationIn(section));
            else if (section.kind == "network-loss")
                predictions.networkLoss.insert(section.node, simulationIn(section));
        }
        return predictions;
    });
}

Expected<PacemakerTrial> parsePacemakerTrial(QByteArrayView text)
{
    return parsed([&] {
        const QList<ScriptSection> sections = scriptSections(text, "basis");
        PacemakerTrial trial{.basis = statusIn(sections.first()),
                             .change = simulationIn(sections.value(1))};
        if (sections.size() > 2)
            trial.followUp = simulationIn(sections[2]);
        return trial;
    });
}

Expected<PacemakerFencer> parsePacemakerFencer(QByteArrayView text)
{
    return parsed([&] {
        const QList<ScriptSection> sections = scriptSections(text, "cib");
        FencingConfigReader reader;
        for (const QByteArray &line : sections.first().body.split('\n'))
            reader.read(line.trimmed());
        PacemakerFencer fencer = reader.result();
        for (const ScriptSection &section : sections) {
            if (section.kind == "eligible")
                fencer.eligible.insert(section.node, deviceIdsIn(section.body));
            else if (section.kind == "bmc")
                fencer.ownBmcAddress = QString::fromUtf8(section.body.trimmed());
        }
        return fencer;
    });
}

Expected<PacemakerConfig> parsePacemakerConfig(QByteArrayView text)
{
    return parsed([&] {
        QMap<QByteArray, QByteArray> bodies;
        for (const ScriptSection &section : scriptSections(text, "cib"))
            bodies.insert(section.kind, section.body);
        if (!bodies.contains("configuration"))
            return PacemakerConfig();
        PacemakerConfig config
            = readCibResources(bodies.value("configuration"), bodies.value("domain-disks"));
        config.unchecked = uncheckedCibSettings(bodies.value("settings"));
        return config;
    });
}
} // namespace Core
