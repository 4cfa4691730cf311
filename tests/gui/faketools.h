// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/diagnostics/ipmireader.h"
#include "core/diagnostics/machinetools.h"
#include "tests/gui/samplecluster.h"

#include <QPointer>

// Fake machine tools for the window.
namespace FakeTools
{
using namespace Core;

class Stream : public Core::Stream
{
public:
    void write(const QByteArray &) override { }
    void closeInput() override { }
};

class FakeMachineTools : public MachineTools
{
public:
    std::unique_ptr<LogFollower> follow(const NodeName &machine, NodeLog log) override
    {
        auto stream = std::make_unique<Stream>();
        streams << stream.get();
        asked << std::pair(machine, log);
        return std::make_unique<LogFollower>(std::move(stream), machine, Redactor());
    }
    QFuture<Expected<TaskLog>> taskLog(const NodeName &node, const QString &upid) override
    {
        taskLogs << std::pair(node, upid);
        return QtFuture::makeReadyFuture(taskLogAnswer);
    }
    Expected<QStringList> terminal(const NodeName &machine, const QString &command) const override
    {
        commands << command;
        reached << machine;
        return QStringList{QStringLiteral("-p"), QStringLiteral("22"), machine.text()};
    }
    std::unique_ptr<GuestConsole> guestConsole(int guest, const NodeName &node) override
    {
        consoles << std::pair(guest, node);
        return std::make_unique<GuestConsole>(
            [this] {
                auto stream = std::make_unique<Stream>();
                streams << stream.get();
                return stream;
            },
            GuestConsole::Place{guest, node}, consolePatience);
    }
    std::unique_ptr<BmcReader> bmcReader(const NodeName &) override
    {
        return std::make_unique<IpmiReader>(bmc);
    }
    std::optional<FenceDevice> profileBmc(const NodeName &) const override { return enteredBmc; }
    QFuture<BundleContent> gatherBundle(BundleKind kind) override
    {
        const auto promise = std::make_shared<QPromise<BundleContent>>();
        promise->start();
        bundles.emplace_back(kind, promise);
        return promise->future();
    }
    void finishBundle(qsizetype request, const ArchiveFile &file)
    {
        bundles[request].second->addResult(BundleContent{.files = {file}});
        bundles[request].second->finish();
    }
    int open() const
    {
        return int(std::count_if(streams.cbegin(), streams.cend(),
                                 [](const auto &stream) { return !stream.isNull(); }));
    }
    void emitOutput(const QByteArray &bytes) { emit streams.last()->data(bytes); }

    QList<QPointer<Stream>> streams;
    QList<std::pair<NodeName, NodeLog>> asked;
    QList<std::pair<NodeName, QString>> taskLogs;
    Expected<TaskLog> taskLogAnswer;
    std::optional<FenceDevice> enteredBmc;
    QList<std::pair<BundleKind, std::shared_ptr<QPromise<BundleContent>>>> bundles;
    QList<std::pair<int, NodeName>> consoles;
    std::chrono::milliseconds consolePatience = std::chrono::seconds(60);
    mutable QStringList commands; // the commands requested for a terminal
    mutable QList<NodeName> reached; // the target machine of each command
    BmcQuery bmc = [](quint8, quint8, const QByteArray &) {
        return QtFuture::makeReadyFuture(Expected<QByteArray>(
            failure(ErrorKind::Unreachable, message("%1", {QStringLiteral("no BMC here")}))));
    };
};

// The healthy sample cluster, with fake machine tools.
class Source : public SampleCluster::Source
{
public:
    explicit Source(ClusterSnapshot snapshot) : SampleCluster::Source(std::move(snapshot)) { }
    MachineTools *machineTools() const override { return hand; }
    MachineTools *hand = nullptr;
};
} // namespace FakeTools
