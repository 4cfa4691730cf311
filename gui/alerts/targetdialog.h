// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/alerttargets.h"

#include <QDialog>

class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;

namespace Gui
{
// Edits one alert target. Keys that it has no field for are kept, and stored secrets are never
// shown.
class TargetDialog : public QDialog
{
    Q_OBJECT
public:
    // `takenNames`: those of the other targets.
    TargetDialog(const std::optional<Core::AlertTarget> &edited, QWidget *parent,
                 QStringList takenNames = {});

    Core::AlertTarget target() const;
    bool edits(const std::optional<Core::AlertTarget> &stored) const; // none: it adds a target
    bool isSavedIn(const QList<Core::AlertTarget> &stored) const;
    static QString typeName(const QString &type);

private:
    enum class Kind { Text, List, Number, Secret };
    struct Field {
        QString key;
        Kind kind = Kind::Text;
        QStringList requiredFor; // types of target
        QStringList optionalFor;
        QLineEdit *edit = nullptr;
    };

    void addFields();
    void addField(const QString &label, Field field);
    QComboBox *addChoice(const QString &label, const QString &key,
                         const QList<std::pair<QString, QString>> &choices);
    bool hasStoredSecret(const Field &field) const;
    bool applies(const Field &field) const;
    QString type() const;
    QString unusedName() const; // for a target whose name is left empty
    void updateFields();

    const Core::AlertTarget m_edited;
    const QStringList m_takenNames;
    QFormLayout *m_form;
    QComboBox *m_type;
    QComboBox *m_security = nullptr;
    QComboBox *m_severity = nullptr;
    QLabel *m_error;
    QPushButton *m_save;
    QList<Field> m_fields;
};
} // namespace Gui
