// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/trainingroot.h"

#include "core/action/steps/forwardingshell.h"

#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// Matches a path at the start of a word, or after the disk probes' $root variable, which is empty
// here.
QString withRootedPaths(QString text, const QString &root)
{
    static const QRegularExpression absolutePath(
        uR"((?:(?<![^\s"'=(<>:;`])|(?<=\$root))(?!/dev/(?:null|stdin|zero|urandom)\b))"
        uR"((/(?:bin|boot|dev|etc|home|lib|lib64|media|mnt|opt|proc|root|run|sbin|srv|sys|tmp|usr|var))\b)"_s);
    return text.replace(absolutePath, root + u"\\1"_s);
}

class ConfinedShell : public ForwardingShell
{
public:
    ConfinedShell(Shell &shell, const SetupSpec &spec) : ForwardingShell(shell), m_spec(spec) { }

    Expected<CommandOutput> run(const NodeName &on, const Command &command) override
    {
        return withoutTrainingRoot(
            on, inner().run(on, confinedCommand(m_spec.trainingRoots.value(on), command)));
    }
    Expected<CommandOutput> follow(const NodeName &on, const Command &command,
                                   const OutputHandler &onOutput) override
    {
        return withoutTrainingRoot(
            on,
            inner().follow(on, confinedCommand(m_spec.trainingRoots.value(on), command), onOutput));
    }

private:
    Expected<CommandOutput> withoutTrainingRoot(const NodeName &on,
                                                const Expected<CommandOutput> &output) const
    {
        return output ? withoutRoot(m_spec.trainingRoots.value(on), *output) : output;
    }

    const SetupSpec &m_spec;
};
} // namespace

Command confinedCommand(const QString &root, Command command)
{
    if (root.isEmpty())
        return command;
    command.shownAs = QString::fromUtf8(shownLine(command));
    QStringList args{u"PATH=%1/usr/bin"_s.arg(root), u"TMPDIR="_s + root,
                     withRootedPaths(command.program, root)};
    for (const QString &argument : std::as_const(command.arguments))
        args << withRootedPaths(argument, root);
    command.program = u"env"_s;
    command.arguments = args;
    return command;
}

CommandOutput withoutRoot(const QString &root, CommandOutput output)
{
    if (!root.isEmpty())
        output.out.replace(root.toUtf8(), QByteArrayView());
    return output;
}

void confineSteps(std::vector<Step> &steps, const SetupSpec &spec)
{
    if (!spec.isTraining())
        return;
    for (Step &step : steps)
        adaptShellOf<ConfinedShell>(step, spec);
}
} // namespace Core
