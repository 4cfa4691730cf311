// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/fakecluster/fakeprovider.h"

#include <QDir>
#include <QFileInfo>
#include <QSaveFile>

using namespace Core;

namespace Testing
{
namespace
{
QList<Fact> uptimeOf(const ProbeResult &result, const std::optional<Error> &)
{
    Observed<Uptime> fact;
    fact.evidence = {result.machine, result.probe, 0, 0};
    if (result.error || result.exitCode != 0) {
        fact.error = result.error.value_or(
            Error{ErrorKind::CommandFailed, message("failed"), QString::fromUtf8(result.errors)});
        return {fact};
    }
    bool ok = false;
    const QByteArray first = result.output.left(result.output.indexOf('\n'));
    const int seconds = first.startsWith("up ") ? first.mid(3).toInt(&ok) : 0;
    if (ok)
        fact.value = Uptime{std::chrono::seconds(seconds)};
    else
        fact.error
            = Error{ErrorKind::ParseFailed, message("not understood"), QString::fromUtf8(first)};
    return {fact};
}
} // namespace

FakeProvider::FakeProvider(const QString &name, ProbeChannel channel, QByteArray script)
    : m_channel(channel), m_script(std::move(script))
{
    id = name;
    paths = {u'/' + name};
    makeProbes
        = [this](const MachineContext &context) -> QList<Probe> { return {question(context)}; };
    on = {};
}

Probe FakeProvider::question(const MachineContext &context) const
{
    const QByteArray file = quoted(context.rootPrefix + u'/' + id);
    Probe probe;
    probe.id = ProbeId(id);
    probe.script = m_script.isEmpty() ? "cat " + file : m_script + ' ' + file;
    probe.period = period;
    probe.timeout = timeout;
    probe.outputCap = 4 * 1024 * 1024;
    probe.channel = m_channel;
    probe.opensDevices = opensDevices;
    probe.facts = uptimeOf;
    return probe;
}

void FakeMachineFiles::write(const QString &name, const QByteArray &text)
{
    QSaveFile file(root() + name); // readers never see a partial file
    QDir().mkpath(QFileInfo(file.fileName()).path());
    if (file.open(QIODevice::WriteOnly)) {
        file.write(text);
        file.commit();
    }
}

void FakeMachineFiles::remove(const QString &name)
{
    QFile::remove(root() + name);
}
} // namespace Testing
