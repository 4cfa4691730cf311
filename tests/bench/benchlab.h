// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/clusterprofile.h"
#include "core/config/profilefile.h"
#include "tests/place.h"

#include <QProcess>
#include <QTemporaryDir>

// A private lab that runs in real time for the lifetime of this object.
class BenchLab
{
public:
    BenchLab() { call({QStringLiteral("up")}); }
    ~BenchLab() { call({QStringLiteral("down")}); }
    bool call(const QStringList &words) const
    {
        QProcess process;
        process.start(Testing::program("binome-lab"),
                      words + QStringList{QStringLiteral("--dir"), folder()});
        process.waitForFinished(60'000);
        return process.exitCode() == 0;
    }
    QString folder() const { return m_parent.path() + QStringLiteral("/lab"); }
    Core::ClusterProfile profile() const // has no machines if the lab did not start
    {
        const auto loaded = Core::loadProfile(folder() + QStringLiteral("/profile.json"));
        return loaded ? loaded->profile : Core::ClusterProfile();
    }

private:
    QTemporaryDir m_parent;
};
