// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/uncheckedsetting.h"

#include <QStringList>

// The tables in resources/schema/*.settings, which class each upstream setting by its effect on a
// failover. Thread-safe.
namespace Core
{
// Adds the setting unless a table says that it is modelled or has no effect. An unknown key or
// value is not checked.
void addIfUnchecked(UncheckedSettings &found, const UncheckedSetting &setting);
// The keys of a scope whose class depends on their value. The others' values need not be read.
QStringList keysClassedByValue(const QString &scope);
} // namespace Core
