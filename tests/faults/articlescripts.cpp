// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/articlecluster.h"

#include "render/commands.h"
#include "render/files.h"
#include "tests/fakecluster/typedcommand.h"

#include <QCryptographicHash>

namespace Faults
{
namespace
{
constexpr int notFound = 127;
constexpr int unknownTask = 75; // the exit status of the script that follows a detached task

Lab::Answer runScript(Lab::Simulation &simulation, int node, const Core::Command &command)
{
    const QString script = command.arguments.value(1);
    const std::string name = simulation.world().nameOf(node);
    Lab::Files files = Lab::filesOf(simulation.world(), name, simulation.queue().now());
    if (script.contains(u"/proc/meminfo"))
        return {0, files["proc/meminfo"] + files["proc/cpuinfo"], {}};
    if (script.contains(u"/proc/net/arp"))
        return {};
    if (script.contains(u"sha256sum")) {
        const QByteArray text
            = QByteArray::fromStdString(files[command.arguments.value(3).mid(1).toStdString()]);
        const QByteArray sum = QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex();
        return {0, text.isEmpty() ? std::string() : sum.toStdString() + "  -\n", {}};
    }
    if (script.startsWith(u"cat >"))
        return {!simulation.pmxcfs().writePending(node, command.input.toStdString()), {}, {}};
    if (script.startsWith(u"rm -f"))
        return {!simulation.pmxcfs().dropPending(node), {}, {}};
    return {notFound, {}, {}};
}

// The two scripts of the network drill.
Lab::Answer switchNetwork(Lab::Simulation &simulation, int node, const Core::Command &command)
{
    if (command.shownAs.endsWith(u"down")) {
        simulation.changeWorld().node(node).linksDown.insert("eth0");
        return {};
    }
    simulation.queue().after(
        std::chrono::seconds(command.arguments.value(4).toInt()),
        [&simulation, node] { simulation.changeWorld().node(node).linksDown.clear(); });
    return {0, "4242 eth0\n", {}};
}
} // namespace

// Virtual time has no shell, so the few scripts of the plans are recognised and simulated. An
// unknown command is fatal.
Lab::Answer ArticleCluster::start(int node, const Core::Command &command)
{
    Lab::Simulation &simulation = this->simulation();
    if (command.shownAs.contains(u"ip link set"))
        return switchNetwork(simulation, node, command);
    if (command.shownAs.endsWith(u"--name qdiskd")) {
        const std::string name = simulation.world().nameOf(node);
        simulation.queue().after(std::chrono::seconds(command.arguments.last().toInt()),
                                 [&simulation, node] {
                                     const Lab::Node &self = simulation.world().node(node);
                                     if (self.running() && self.cman && !self.qdiskd)
                                         simulation.machines().startQdiskd(node);
                                 });
        return Lab::runCommand(simulation, name,
                               {"start-stop-daemon", "--stop", "--name", "qdiskd"});
    }
    const Core::Command typed = Testing::typed(command);
    if (typed.program.isEmpty())
        return {unknownTask, {}, {}};
    if (typed.program == u"kill") // checks that the drill's timer exists
        return {};
    const QStringList line = QStringList{typed.program} + typed.arguments;
    std::vector<std::string> words;
    for (const QString &word : line.mid(typed.program == u"timeout" ? 2 : 0))
        words.push_back(word.toStdString());
    Lab::Answer answer = typed.program == u"sh"
        ? runScript(simulation, node, typed)
        : Lab::runCommand(simulation, simulation.world().nameOf(node), words);
    if (answer.exit == notFound)
        qFatal("The training cluster cannot run: %s", shellLine(typed).constData());
    return answer;
}
} // namespace Faults
