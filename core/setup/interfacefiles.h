// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupsteps.h"
#include "core/setup/stage.h"

namespace Core
{
// The ifupdown configuration of one interface. An address for a bridge, a bond or a VLAN goes into
// the stanza that creates it, because ifupdown fails on an earlier stanza for a missing device. Any
// other interface gets setup's own file. Pure; any thread.
class InterfaceFiles
{
public:
    InterfaceFiles(const SetupState &state, const NodeName &node, QString name);

    // Adds a blocker if an added address would not persist across a reboot.
    void checkAcceptsAddress(StageReport &report) const;
    // `address` has a prefix length.
    Step saveStep(const QString &address) const;
    // Returns nullopt if setup did not add this address to an existing stanza.
    std::optional<Step> restoreStep(const QString &address) const;
    // Moves the address from setup's own file into the existing stanza, or warns that it cannot.
    std::vector<Step> mergeSteps(StageReport &report) const;

private:
    struct Stanza {
        NewFile file;
        qsizetype line = 0; // index of the "iface" line, from 0
        QString method; // "inet manual"
        QStringList options = {};
    };

    void read(const NewFile &file);
    bool needsOwnFile() const;
    const Stanza *extensibleStanza() const; // null if there is none

    const MachineSurvey &m_survey;
    NodeName m_node;
    QString m_name;
    QList<Stanza> m_stanzas; // outside setup's own file
    QString m_ownFile;
    bool m_startsAtBoot = false;
    bool m_isPort = false; // the interface is a port of a bridge or a bond
};
} // namespace Core
