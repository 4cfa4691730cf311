// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/tour/toursamples.h"

#include "core/clusterconf/recipes.h"
#include "gui/settings/clusterdialog.h"
#include "gui/settings/prompts.h"

namespace Gui::TourSamples
{
namespace
{
const Core::NodeName node1(QStringLiteral("node1"));

Core::ProfileMachine machine(const char *name, const char *address)
{
    Core::ProfileMachine sampleMachine;
    sampleMachine.name = Core::NodeName(QString::fromLatin1(name));
    sampleMachine.address = QString::fromLatin1(address);
    return sampleMachine;
}
} // namespace

QWidget *discoveredClusterDialog(QWidget &window)
{
    Core::ClusterProfile found{QStringLiteral("pve-ha"),
                               {machine("node1", "192.0.2.11"), machine("node2", "192.0.2.12"),
                                machine("quorum", "192.0.2.13")}};
    found.machines.last().kind = Core::ProfileMachineKind::QuorumServer;
    auto *dialog = new ClusterDialog(&window);
    dialog->showProposal(
        found,
        {Core::Message::tr("Fence devices: %1. Their passwords are read "
                           "from cluster.conf and kept in memory only.",
                           {QStringLiteral("ipmi1 (192.0.2.21), ipmi2 (192.0.2.22)")})});
    return dialog;
}

QWidget *hostKeyPrompt(QWidget &window)
{
    return new HostKeyPrompt({0, node1, QStringLiteral("192.0.2.11"), 22,
                              QStringLiteral("ssh-ed25519"),
                              QStringLiteral("SHA256:") + QString(43, u'A'),
                              QStringLiteral("00") + QStringLiteral(":00").repeated(15)},
                             &window);
}

QWidget *passwordPrompt(QWidget &window)
{
    Core::SecretQuestion question;
    question.machine = node1;
    question.host = QStringLiteral("192.0.2.11");
    question.user = QStringLiteral("root");
    auto *prompt = new SecretPrompt(question, &window);
    addClusterHeading(*prompt, QStringLiteral("pve-ha"));
    return prompt;
}

void setDraft(ConfPanel &panel, bool drafted)
{
    const auto recipe
        = Core::Document::fromBytes(panel.text()).and_then([&](const Core::Document &document) {
              return Core::withFenceDelayOnNode(document, panel.files().node);
          });
    if (!drafted && panel.isChanged())
        panel.setText(panel.files().opened());
    else if (drafted && recipe)
        panel.setText(recipe->text);
}
} // namespace Gui::TourSamples
