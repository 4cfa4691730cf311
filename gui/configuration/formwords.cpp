// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/formwords.h"

#include <QCoreApplication>

namespace Gui
{
namespace
{
struct FormWord {
    QStringView element; // empty for any element
    QStringView attribute; // empty for the element itself
    const char *text;
};

class FormWords
{
    Q_DECLARE_TR_FUNCTIONS(Gui::FormWords)
public:
    static constexpr FormWord all[] = {
        {u"cluster", {}, QT_TR_NOOP("Cluster")},
        {u"cman", {}, QT_TR_NOOP("Quorum")},
        {u"totem", {}, QT_TR_NOOP("Membership")},
        {u"clusternode", {}, QT_TR_NOOP("Node")},
        {u"method", {}, QT_TR_NOOP("Fence method")},
        {u"device", {}, QT_TR_NOOP("Uses the device")},
        {u"fencedevice", {}, QT_TR_NOOP("Device")},
        {u"quorumd", {}, QT_TR_NOOP("Disk")},
        {u"pvevm", {}, QT_TR_NOOP("Guest")},
        {u"nodelist.node", {}, QT_TR_NOOP("Node")},
        {u"quorum", {}, QT_TR_NOOP("Quorum")},
        {u"quorum.device", {}, QT_TR_NOOP("Quorum device")},
        {u"quorum.device.net", {}, QT_TR_NOOP("Quorum server")},
        {u"totem.interface", {}, QT_TR_NOOP("Link")},
        {u"logging", {}, QT_TR_NOOP("Logging")},
        {{}, u"name", QT_TR_NOOP("Name")},
        {{}, u"cluster_name", QT_TR_NOOP("Name")},
        {{}, u"expected_votes", QT_TR_NOOP("Expected votes")},
        {{}, u"two_node", QT_TR_NOOP("One node has quorum (0 or 1)")},
        {{}, u"wait_for_all", QT_TR_NOOP("Wait for both at boot (0 or 1)")},
        {{}, u"token", QT_TR_NOOP("Token timeout (ms)")},
        {{}, u"consensus", QT_TR_NOOP("Consensus timeout (ms)")},
        {{}, u"transport", QT_TR_NOOP("Transport")},
        {{}, u"nodeid", QT_TR_NOOP("ID")},
        {{}, u"votes", QT_TR_NOOP("Votes")},
        {{}, u"quorum_votes", QT_TR_NOOP("Votes")},
        {{}, u"ring0_addr", QT_TR_NOOP("Address on link 0")},
        {{}, u"ring1_addr", QT_TR_NOOP("Address on link 1")},
        {{}, u"linknumber", QT_TR_NOOP("Number")},
        {{}, u"provider", QT_TR_NOOP("Provider")},
        {{}, u"model", QT_TR_NOOP("Type")},
        {{}, u"host", QT_TR_NOOP("Address")},
        {{}, u"algorithm", QT_TR_NOOP("Algorithm")},
        {{}, u"tie_breaker", QT_TR_NOOP("Winner of a tie")},
        {u"device", u"port", QT_TR_NOOP("Port")},
        {u"device", u"action", QT_TR_NOOP("Action")},
        {u"device", u"delay", QT_TR_NOOP("Delay (s)")},
        {{}, u"agent", QT_TR_NOOP("Agent")},
        {{}, u"ipaddr", QT_TR_NOOP("Address")},
        {{}, u"login", QT_TR_NOOP("User")},
        {{}, u"passwd", QT_TR_NOOP("Password")},
        {{}, u"lanplus", QT_TR_NOOP("IPMI 2.0 (0 or 1)")},
        {u"quorumd", u"label", QT_TR_NOOP("Label")},
        {u"quorumd", u"interval", QT_TR_NOOP("Write interval (s)")},
        {u"quorumd", u"tko", QT_TR_NOOP("Missed writes until failure")},
        {u"quorumd", u"master_wins", QT_TR_NOOP("Master wins (0 or 1)")},
        {{}, u"vmid", QT_TR_NOOP("ID")},
        {{}, u"autostart", QT_TR_NOOP("Starts by itself (0 or 1)")},
        {u"pvevm", u"domain", QT_TR_NOOP("Failover domain")},
    };
};
} // namespace

QString formElementName(const QString &element)
{
    const QString name = formFieldName(element, {});
    return name.isEmpty() ? element : name;
}

QString formFieldName(const QString &element, const QString &attribute)
{
    for (const FormWord &word : FormWords::all) {
        if (word.attribute == attribute && (word.element.isEmpty() || word.element == element))
            return FormWords::tr(word.text);
    }
    return attribute;
}
} // namespace Gui
