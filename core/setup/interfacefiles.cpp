// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/interfacefiles.h"

#include "core/setup/surveyscript.h"

#include <QRegularExpression>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
QByteArray extendedStanzaStart(const QString &name, const QString &address)
{
    return u"iface %1 inet static\n    # Replication address, added by Binome\n    address %2"_s
        .arg(name, address)
        .toUtf8();
}

// An interface that exists may carry traffic, so it is not restarted.
constexpr auto dropOwnFileScript
    = R"sh(rm "$1" && { [ -e "/sys/class/net/$2" ] || ifup --force "$2"; } &&
ip address replace "$3" dev "$2")sh";
constexpr auto isMergedScript = R"sh([ ! -e "$1" ] && ifquery "$2" | grep -qwF "${3%/*}" &&
ip -o address show dev "$2" | grep -F " $3 ")sh";
} // namespace

InterfaceFiles::InterfaceFiles(const SetupState &state, const NodeName &node, QString name)
    : m_survey(state.of(node)), m_node(node), m_name(std::move(name))
{
    for (const QString &line : m_survey.values("interface-file")) {
        const NewFile file{.on = node,
                           .path = line.section(u' ', 1, -2),
                           .content = QByteArray::fromBase64(line.section(u' ', -1).toLatin1()),
                           .mode = line.section(u' ', 0, 0)};
        if (file.path == replicationLinkPath)
            m_ownFile = QString::fromUtf8(file.content).simplified();
        else
            read(file);
    }
}

void InterfaceFiles::read(const NewFile &file)
{
    static const QRegularExpression otherStanza(
        uR"(\A(mapping|rename|source(-directory)?|no-(auto-down|scripts))\z)"_s);
    static const QRegularExpression ports(uR"(\A(bridge.ports|(bond.)?slaves|ovs_bonds)\z)"_s);
    static const QRegularExpression master(uR"(\Abond.master\z)"_s);
    const QByteArrayList lines = file.content.split('\n');
    bool isInside = false;
    for (qsizetype number = 0; number < lines.size(); ++number) {
        const QString line = QString::fromUtf8(lines[number]).simplified();
        if (line.isEmpty() || line.startsWith(u'#'))
            continue;
        const QStringList fields = line.split(u' ');
        const QString &key = fields.first();
        if (key == u"iface") {
            isInside = fields.value(1) == m_name;
            if (isInside)
                m_stanzas.append({.file = file, .line = number, .method = line.section(u' ', 2)});
        } else if (key == u"auto" || key.startsWith(u"allow-")) {
            isInside = false;
            m_startsAtBoot |= fields.contains(m_name);
        } else if (key.contains(otherStanza)) {
            isInside = false;
        } else if (isInside) {
            m_stanzas.last().options << line;
            m_isPort |= key.contains(master);
        } else {
            m_isPort |= key.contains(ports) && fields.contains(m_name);
        }
    }
}

// Proxmox VE lists each unused interface as "manual", with no options.
bool InterfaceFiles::needsOwnFile() const
{
    return std::ranges::all_of(m_stanzas, [](const Stanza &stanza) {
        return stanza.options.isEmpty()
            && (stanza.method == u"inet manual" || stanza.method.startsWith(u"inet6 "));
    });
}

const InterfaceFiles::Stanza *InterfaceFiles::extensibleStanza() const
{
    QList<const Stanza *> ipv4;
    for (const Stanza &stanza : m_stanzas) {
        if (!stanza.method.startsWith(u"inet6 "))
            ipv4 << &stanza;
    }
    return ipv4.size() == 1 && ipv4.first()->method == u"inet manual" ? ipv4.first() : nullptr;
}

void InterfaceFiles::checkAcceptsAddress(StageReport &report) const
{
    // ifupdown creates a VLAN such as eno1.20 from its name alone.
    const bool needsCreating
        = m_survey.values("virtual-interface").contains(m_name) && !m_name.contains(u'.');
    if (m_isPort || (!needsOwnFile() && !extensibleStanza()))
        report.block("setup.interface.configured",
                     Message::tr("The network configuration of %1 already uses %2. Choose another "
                                 "interface, or add the address by hand.",
                                 {m_node.text(), m_name}));
    else if (needsOwnFile() && needsCreating)
        report.block(
            "setup.interface.unsaved",
            Message::tr("/etc/network/interfaces on %1 does not create %2, so the address would be "
                        "lost at the next boot. Define the interface there first.",
                        {m_node.text(), m_name}));
    else if (!needsOwnFile() && m_survey.has("interfaces-pending"))
        report.block("setup.interface.pending",
                     Message::tr("%1 has pending network changes, which would replace the address "
                                 "at the next boot. Apply or revert them in Proxmox VE first.",
                                 {m_node.text()}));
}

Step InterfaceFiles::saveStep(const QString &address) const
{
    const Stanza *stanza = extensibleStanza();
    if (needsOwnFile() || !stanza) {
        const QString text
            = u"auto %1\niface %1 inet static\n    address %2\n"_s.arg(m_name, address);
        return writeStep({m_node, replicationLinkPath.toString(), text.toUtf8()}, {});
    }
    QByteArrayList lines = stanza->file.content.split('\n');
    lines[stanza->line] = extendedStanzaStart(m_name, address);
    if (!m_startsAtBoot)
        lines.insert(stanza->line, "auto " + m_name.toUtf8());
    NewFile changed = stanza->file;
    changed.content = lines.join('\n');
    return writeStep(changed, stanza->file.content);
}

std::optional<Step> InterfaceFiles::restoreStep(const QString &address) const
{
    for (const Stanza &stanza : m_stanzas) {
        NewFile restored = stanza.file;
        restored.content.replace(extendedStanzaStart(m_name, address),
                                 u"iface %1 inet manual"_s.arg(m_name).toUtf8());
        if (restored.content != stanza.file.content)
            return writeStep(restored, stanza.file.content);
    }
    return std::nullopt;
}

std::vector<Step> InterfaceFiles::mergeSteps(StageReport &report) const
{
    const QString address = m_ownFile.section(u' ', -1);
    const bool isUnedited
        = m_ownFile == u"auto %1 iface %1 inet static address %2"_s.arg(m_name, address);
    const bool isCopied = restoreStep(address).has_value(); // copied by an interrupted run
    if (!isUnedited || needsOwnFile() || m_survey.has("interfaces-pending")
        || (!isCopied && !extensibleStanza())) {
        report.warn(
            "setup.interface.merge",
            Message::tr("Setup cannot change the configuration of %2 on %1. Move the settings in "
                        "%3 to the stanza that creates %2, then delete that file.",
                        {m_node.text(), m_name, replicationLinkPath.toString()}));
        return {};
    }
    std::vector<Step> steps;
    if (!isCopied)
        steps.push_back(saveStep(address));
    const QStringList arguments{replicationLinkPath.toString(), m_name, address};
    steps.push_back(stepWithStateTests(
        {.title = Message::tr("Remove %1 from %2", {arguments.first(), m_node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 2min},
        {{m_node, visibleScript(dropOwnFileScript, arguments)}},
        {{m_node, visibleScript(isMergedScript, arguments),
          Message::tr("%2 on %1 does not have the address %3.",
                      {m_node.text(), m_name, address})}}));
    return steps;
}
} // namespace Core
