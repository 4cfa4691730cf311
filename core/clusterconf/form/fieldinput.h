// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/form/formparts.h"

// Converts between the text in a field of the form and the value in the file. Pure; any thread.
namespace Core
{
// A stored value as it is entered: "54" for 54000 ms. One that is not valid stays as it is.
QString inputFor(const FormField &field, const QString &stored);
// The content of the field. A flag or a choice that is not set shows its default.
QString inputOf(const FormField &field);
// A stored value in words, with its unit: "54 s", "on". An empty one stands for the default.
Message valueText(const FormField &field, const QString &stored);

// The value to store for an input, or why the input is wrong and how to fix it. An empty value
// removes the setting.
tl::expected<QString, FormIssue> valueOfInput(const FormField &field, const QString &input);
// Reports a number or address in the file that is not one.
std::optional<FormIssue> storedValueIssue(const FormField &field);
} // namespace Core
