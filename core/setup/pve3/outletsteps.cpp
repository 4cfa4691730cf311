// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/outletsteps.h"

#include "core/clusterconf/draft.h"
#include "core/clusterconf/reader.h"
#include "core/config/writtenaddress.h"
#include "core/setup/fencingsteps.h"
#include "core/setup/pdu.h"
#include "core/setup/reboot.h"
#include "core/setup/setupsteps.h"

#include <algorithm>

namespace Core::Pve3
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
QString outletOf(const SetupSpec &spec, const NodeName &victim)
{
    return spec.node(victim).settings[pduOutletSetting()];
}

// The test and cluster.conf use the same attributes, named as in fence-agents 3.
QMap<QString, QString> deviceAttributes(const SetupSpec &spec, const NodeName &victim)
{
    QMap<QString, QString> attributes;
    for (const QString &option : spec.settings[pduOptionsSetting()].split(u' ', Qt::SkipEmptyParts))
        attributes.insert(option.section(u'=', 0, 0), option.section(u'=', 1));
    const WrittenAddress pdu = parseWrittenAddress(spec.node(victim).settings[pduSetting()]);
    attributes.insert(u"ipaddr"_s, pdu.host);
    attributes.insert(u"login"_s, pdu.user);
    attributes.insert(u"passwd_script"_s, pduPasswordPath(victim));
    if (pdu.port)
        attributes.insert(u"ipport"_s, QString::number(*pdu.port));
    return attributes;
}

Command outletCommand(const SetupSpec &spec, const NodeName &victim, const QString &action)
{
    QStringList args;
    const QMap<QString, QString> attributes = deviceAttributes(spec, victim);
    for (const auto &[name, value] : attributes.asKeyValueRange())
        args << name + u'=' + value;
    return pduAgentCommand(spec, args << u"port="_s + outletOf(spec, victim), action);
}

QList<int> fenceDeviceReferences(const Document &document, const QString &device)
{
    QList<int> uses
        = document.all({u"clusternodes", u"clusternode", u"fence", u"method", u"device"});
    uses.removeIf([&](int use) { return document.elements().at(use).value(u"name") != device; });
    return uses;
}

Expected<Recipe> withOutletAttributes(const SetupSpec &spec, const Document &document,
                                      quint32 version)
{
    Draft draft(document);
    for (const NodeName &node : spec.nodeNames()) {
        const QMap<QString, QString> attributes = deviceAttributes(spec, node);
        for (const auto &[name, value] : attributes.asKeyValueRange())
            draft.set(draft.deviceNamed(pduDeviceOf(node)), name.toLatin1().constData(), value);
    }
    return draft.finished(version, {});
}
} // namespace

QByteArray outletSurvey(const SetupSpec &spec)
{
    QByteArray script;
    for (const SetupNode &victim : spec.nodes) {
        const QByteArray path = quoted(pduPasswordPath(victim.name));
        script += "holds pdu-password test -e " + path + '\n';
        if (!victim.settings[pduSetting()].isEmpty())
            script += "holds pdu-agent command -v " + quoted(spec.settings[pduAgentSetting()])
                + "\n[ -x " + path + " ] && timeout 30 "
                + shellLine(outletCommand(spec, victim.name, u"status"_s))
                + " >/dev/null && fact pdu-login " + quoted(victim.name.text()) + '\n';
    }
    return script;
}

Step storeOutletPasswordStep(const SetupSpec &spec, const NodeName &on, const NodeName &victim,
                             const Password &password)
{
    return passwordScriptStep(
        Message::tr("Store the PDU password of %1 on %2", {victim.text(), on.text()}),
        pduPasswordPath(victim), password,
        {on, outletCommand(spec, victim, u"status"_s),
         Message::tr("The PDU does not report the outlet of %1 as on. Check the address, the "
                     "user, the password and the outlet.",
                     {victim.text()})});
}

Step removeOutletPasswordsStep(const SetupSpec &spec, const NodeName &on)
{
    const QStringList paths{pduPasswordPath(spec.nodes[0].name),
                            pduPasswordPath(spec.nodes[1].name)};
    return stepWithStateTests({.title = Message::tr("Delete the PDU passwords on %1", {on.text()}),
                               .copies = CopyEffects::none()},
                              {{on, commandLine(QStringList{u"rm"_s, u"-f"_s} + paths)}},
                              {{on, visibleScript(R"(! test -e "$1" && ! test -e "$2")", paths),
                                Message::tr("%1 still has a PDU password.", {on.text()})}});
}

Step cycleOutletStep(const SetupSpec &spec, const NodeName &victim, const QString &bootId)
{
    const NodeName peer = spec.peerOf(victim).name;
    const Command cycle = outletCommand(spec, victim, u"reboot"_s);
    const Command restore = outletCommand(spec, victim, u"on"_s);
    const auto execute = [=](Shell &shell) -> Expected<void> {
        Expected<void> cycled = runExpectingSuccess(shell, peer, cycle);
        if (!cycled && runExpectingSuccess(shell, victim, restore))
            return conditionNotMetError(
                Message::tr("%1 did not complete the power cycle, and the outlet is on "
                            "again. If %1 rebooted, swap the outlets. Then reboot %2.",
                            {peer.text(), victim.text()}));
        return cycled;
    };
    const auto verify = [=](Shell &shell) -> Expected<void> {
        if (isStillOnSameBoot(shell, victim, bootId))
            return conditionNotMetError(
                Message::tr("%1 kept running: the outlet is wrong, or the server has a second "
                            "power supply. Reboot %1 so that it rejoins the cluster.",
                            {victim.text()}));
        return {};
    };
    return {{.title = Message::tr("Switch the outlet of %1 off and on", {victim.text()}),
             .copies = CopyEffects::resets(victim),
             .preview = previewOn(peer, cycle),
             .timeout = 3min,
             .pointOfNoReturn = true,
             .safeState
             = {Message::tr("the outlet of %1 is on", {victim.text()}), previewOn(peer, restore)},
             .starts = {.haGuests = true, .on = victim}},
            execute,
            verify};
}

ConfEdit outletsEdit(const SetupSpec &spec)
{
    return [spec](const Document &document) {
        QList<PowerStrip> strips;
        QList<OutletsOfNode> outlets;
        for (const NodeName &node : spec.nodeNames()) {
            strips.append({pduDeviceOf(node),
                           spec.settings[pduAgentSetting()],
                           deviceAttributes(spec, node).value(u"ipaddr"_s),
                           {},
                           {}});
            outlets.append({node, {{pduDeviceOf(node), outletOf(spec, node)}}});
        }
        const quint32 version = configVersionOf(document).value_or(0);
        return withSecondMethod(document, strips, outlets, version)
            .and_then([](const Recipe &recipe) { return Document::fromBytes(recipe.text); })
            .and_then(
                [&](const Document &added) { return withOutletAttributes(spec, added, version); });
    };
}

ConfEdit outletsRemovalEdit(const SetupSpec &spec)
{
    return [spec](const Document &document) {
        Draft draft(document);
        for (const NodeName &node : spec.nodeNames()) {
            const QString device = pduDeviceOf(node);
            while (!draft.failed() && !fenceDeviceReferences(draft.document(), device).isEmpty()) {
                const int method
                    = draft.at(fenceDeviceReferences(draft.document(), device).first()).parent;
                draft.apply({removeElement(draft.document(), method)});
            }
            if (const int index = draft.deviceNamed(device); index >= 0)
                draft.apply({removeElement(draft.document(), index)});
        }
        return draft.finished(0, {});
    };
}

bool isOutletConfigured(const SetupState &state, const NodeName &victim)
{
    const Expected<Document> document
        = Document::fromBytes(state.of(victim).decoded("cluster-conf"));
    if (!document)
        return false;
    const Draft draft(*document);
    const int device = draft.deviceNamed(pduDeviceOf(victim));
    const QList<int> uses = fenceDeviceReferences(*document, pduDeviceOf(victim));
    return device >= 0 && !uses.isEmpty()
        && draft.at(device).value(u"ipaddr")
        == deviceAttributes(state.spec, victim).value(u"ipaddr"_s)
        && std::ranges::all_of(uses, [&](int use) {
               return draft.at(use).value(u"port") == outletOf(state.spec, victim);
           });
}
} // namespace Core::Pve3
