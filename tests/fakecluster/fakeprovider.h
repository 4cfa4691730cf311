// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

#include <QTemporaryDir>

namespace Testing
{
// A provider whose output is a file that the test writes: "up SECONDS" is parsed as the machine's
// uptime. It has one probe, on the given channel.
class FakeProvider : public Core::Provider
{
public:
    FakeProvider(const QString &name, Core::ProbeChannel channel, QByteArray script = {});
    virtual ~FakeProvider() = default;
    Q_DISABLE_COPY_MOVE(FakeProvider)

    virtual Core::Probe question(const Core::MachineContext &context) const;

    std::chrono::milliseconds period{500};
    std::chrono::milliseconds timeout{5'000};
    bool opensDevices = false;

private:
    Core::ProbeChannel m_channel;
    QByteArray m_script;
};

// The files of one machine. The probes' absolute paths are resolved under root().
class FakeMachineFiles
{
public:
    QString root() const { return m_folder.path(); }
    void write(const QString &name, const QByteArray &text); // "/uptime"
    void remove(const QString &name);

private:
    QTemporaryDir m_folder;
};
} // namespace Testing
