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
    // `takenNames` lists the names of the other targets.
    TargetDialog(const std::optional<Core::AlertTarget> &edited, QWidget *parent,
                 QStringList takenNames = {});

    Core::AlertTarget target() const;
    // Returns true if the dialog edits this target. Pass nullopt for a new target.
    bool edits(const std::optional<Core::AlertTarget> &stored) const;
    bool isSavedIn(const QList<Core::AlertTarget> &stored) const;
    static QString typeName(const QString &type);

private:
    enum class Kind { Text, List, Number, Secret };
    enum class Login { Any, Password, OAuth };
    struct Field {
        QString key;
        Kind kind = Kind::Text;
        QStringList requiredFor; // the target types that require this field
        QStringList optionalFor;
        Login login = Login::Any; // the login method that uses this field
        QLineEdit *edit = nullptr;
    };

    void addFields();
    void addLoginFields();
    void addField(const QString &label, Field field);
    QComboBox *addChoice(const QString &label, const QString &key,
                         const QList<std::pair<QString, QString>> &choices);
    bool hasStoredSecret(const Field &field) const;
    bool applies(const Field &field) const;
    QString type() const;
    Login login() const;
    QString unusedName() const; // the default for an empty name field
    void updateFields();

    const Core::AlertTarget m_edited;
    const QStringList m_takenNames;
    QFormLayout *m_form;
    QComboBox *m_type;
    QComboBox *m_security = nullptr;
    QComboBox *m_login = nullptr;
    QComboBox *m_severity = nullptr;
    QLabel *m_error;
    QPushButton *m_save;
    QList<Field> m_fields;
};
} // namespace Gui
