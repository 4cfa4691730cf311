// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/configuration/formstate.h"

class QWidget;

// The widget of each kind of field. Its object name is the field's ID.
namespace Gui
{
QWidget *makeFieldEditor(const Core::FormField &field, const FormState &state);
void fillFieldEditor(QWidget &editor, const Core::FormField &field, const FormState &state);
bool isNumericField(const Core::FormField &field);
// The words after the editor, such as its unit; empty if there are none.
QString fieldSuffix(const Core::FormField &field);
} // namespace Gui
