// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/testedstep.h"
#include "core/setup/survey.h"

// Building blocks of the setup plans. Each step is verified by the state of the machine, because
// many cluster tools exit with status 0 after a failure.
namespace Core
{

struct Package {
    const char *name;
    const char *program; // a program that the package provides
};
// Empty if the survey found every program and no unfinished installation.
QList<Package> missingPackages(const MachineSurvey &survey, const QList<Package> &required);
// Describes a step whose package installation is a detachedCommand().
StepInfo installationInfo(const Message &title, std::chrono::seconds timeout);
// This step may run in parallel with the next installation.
Step installStep(const NodeName &machine, const QList<Package> &packages,
                 const MachineSurvey &survey);
// An installation for each node that lacks one of the packages.
std::vector<Step> installSteps(const SetupState &state, const QList<Package> &required);

struct NewFile {
    NodeName on;
    QString path;
    QByteArray content;
    QString mode = QStringLiteral("644");
};
// Replaces the file atomically, so an interruption leaves the old file or the new one.
Command writeCommand(const NewFile &file);
Step writeStep(const NewFile &file, const QByteArray &before);
QString fileDiff(const QString &path, const QByteArray &before, const QByteArray &after);

// Reads a key or a certificate. The audit log and the output view show it as "***".
Expected<QByteArray> readSecretFile(Shell &shell, const NodeName &machine, const QString &path);
} // namespace Core
