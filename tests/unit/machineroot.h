// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"
#include "core/stack/stacks.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

// Helpers for provider tests. They query providers as the collector does, and run their scripts in
// a folder.
namespace Testing
{
inline const Core::NodeName machine(QStringLiteral("hautbois"));

inline std::shared_ptr<const Core::Provider> provider(const char *id)
{
    for (const std::shared_ptr<const Core::Provider> &candidate : Core::allProviders()) {
        if (candidate->id == QString::fromLatin1(id))
            return candidate;
    }
    return nullptr;
}

// If nodes and quorum servers both have a probe, this lists the node's.
inline QHash<QString, Core::Probe> probesUnder(const QString &root)
{
    QHash<QString, Core::Probe> probes;
    for (const Core::MachineKind kind :
         {Core::MachineKind::Node, Core::MachineKind::QuorumServer}) {
        for (const std::shared_ptr<const Core::Provider> &candidate : Core::allProviders()) {
            for (const Core::Probe &known : candidate->probes({machine, kind, root})) {
                if (!probes.contains(known.id.text()))
                    probes.insert(known.id.text(), known);
            }
        }
    }
    return probes;
}

inline std::optional<Core::Probe> probeOf(const QString &id, const QString &root = {})
{
    static const QHash<QString, Core::Probe> withoutRoot = probesUnder({});
    const QHash<QString, Core::Probe> probes = root.isEmpty() ? withoutRoot : probesUnder(root);
    return probes.contains(id) ? std::optional(probes.value(id)) : std::nullopt;
}

inline Core::ProbeResult answer(const QString &probe, const QByteArray &output, int exitCode = 0,
                                const QByteArray &errors = {})
{
    Core::ProbeResult result;
    result.machine = machine;
    result.probe = Core::ProbeId(probe);
    result.exitCode = exitCode;
    result.output = output;
    result.errors = errors;
    return result;
}

inline Core::Patch patchOf(const Core::ProbeResult &result)
{
    return probeOf(result.probe.text())->read(result);
}

template <typename T> std::optional<T> valueOf(const Core::Patch &patch)
{
    const Core::Observed<T> *fact
        = patch.facts.isEmpty() ? nullptr : std::get_if<Core::Observed<T>>(&patch.facts.first());
    return fact ? fact->value : std::nullopt;
}

// The result of running a probe script in one shell, with a folder as the machine's root.
struct Run {
    int exitCode = -1;
    QByteArray output;
    QByteArray errors;
};

inline QStringList shellOf(const QString &name)
{
    return name == QStringLiteral("busybox") ? QStringList{name, QStringLiteral("sh")}
                                             : QStringList{name};
}

class Box
{
public:
    QString root() const { return m_folder.filePath(QStringLiteral("a root's")); }

    void write(const QString &path, const QByteArray &text) const
    {
        const QString whole = root() + path;
        QDir().mkpath(QFileInfo(whole).path());
        QFile file(whole);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
    }
    // Installs a stub command that takes precedence over the real one.
    void command(const QString &name, const QByteArray &script) const
    {
        write(QStringLiteral("/bin/") + name, "#!/bin/sh\n" + script);
        QFile::setPermissions(root() + QStringLiteral("/bin/") + name,
                              QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    }

    Run run(const QString &id, const QString &shell) const
    {
        const Core::Probe probe = probeOf(id, root()).value_or(Core::Probe());
        const QByteArray script
            = probe.file.isEmpty() ? probe.script : "exec cat " + Core::quoted(probe.file);
        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QStringLiteral("PATH"),
                           root() + QStringLiteral("/bin:") + qEnvironmentVariable("PATH"));
        process.setProcessEnvironment(environment);
        QStringList words = shellOf(shell);
        const QString program = words.takeFirst();
        words << QStringLiteral("-c") << QString::fromUtf8(script);
        process.start(program, words);
        if (!process.waitForFinished())
            return {};
        return {process.exitCode(), process.readAllStandardOutput(),
                process.readAllStandardError()};
    }

private:
    QTemporaryDir m_folder;
};

inline void addShells()
{
    QTest::addColumn<QString>("shell");
    for (const char *shell : {"dash", "bash", "busybox"})
        QTest::newRow(shell) << QString::fromLatin1(shell);
}
} // namespace Testing
