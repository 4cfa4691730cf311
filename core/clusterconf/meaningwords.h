// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/meaning.h"

namespace Core
{
// What names an element among its siblings: "fencedevice ipmi2"; elements of one name without a
// name of their own are told apart by their order.
QString identityOf(const ConfElement &element);

// A section that says nothing by itself: <fencedevices>, <clusternodes>, <fence>, ...
bool isMereSection(const ConfElement &element);

// "fence device ipmi2", "method 1 of node alpha".
Message subjectOf(const Document &document, int element);

// The attribute in words, "address", or its name.
Argument attributeWords(const QString &name);

// A value for a sentence: short, on one line.
QString shownValue(const QString &value);

// "%1: %2 changed from ... to ...": subject are the two; none: it was or is not there.
Message changeText(const QList<Argument> &subject, const std::optional<QString> &before,
                   const std::optional<QString> &after, bool secret);

// When a change of this attribute, or with an empty name of the element itself, is in force.
Effect effectOf(const Document &document, int element, QStringView attribute, bool added);

// Whether a node that has restarted with the change may fail to work with one that has not.
bool needsClusterStop(Effect effect, const ConfElement &element, QStringView attribute);
} // namespace Core
