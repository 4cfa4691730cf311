// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/candidates.h"
#include "core/setup/stage.h"

#include <QWidget>

#include <functional>

class QGridLayout;
class QLineEdit;

namespace Gui
{
class CandidateBox;

// The settings of one setup stage, with a column for each node.
class SetupForm : public QWidget
{
    Q_OBJECT
public:
    explicit SetupForm(QWidget *parent = nullptr);

    // Discards the user's input, except for passwords.
    void load(const Core::Stage &stage, const Core::ClusterProfile &profile);
    const Core::Stage *stage() const { return m_stage; }
    void offerCandidates(const Core::SetupState &state); // does not change any field's value
    void placeInTabOrderAfter(QWidget &previous); // call it after each load()
    void setBmcPassword(const QString &cluster, const Core::NodeName &node,
                        const QString &password);
    void setPasswordsVisible(bool visible);
    // Entered passwords stay in memory until this call, because a stage may need them for several
    // plans.
    void forgetPasswords(const Core::Stage &stage, const QString &cluster);
    bool isModified() const;
    void applyTo(Core::ClusterProfile &profile) const; // never includes a password
    // An empty field defaults to the first node's password.
    Core::BmcPasswords passwords() const;
    // Returns the error message, with the label of the field in place of the profile key.
    QString errorTextWithFieldLabel(Core::Error error) const;

signals:
    void edited();

private:
    using Store = std::function<void(Core::ClusterProfile &, const QString &text)>;
    using Label = std::function<QString()>;
    struct Field {
        QWidget *edit;
        std::function<QString()> text;
        QString loaded;
        Store store;
    };
    struct Discovered {
        CandidateBox *box;
        Core::CandidateFinder find;
        Core::NodeName node;
    };
    void addNetworkFields();
    void addFencingFields();
    void addQuorumFields();
    void addWatcherField();
    void addBrowseButton(QLineEdit *field, const QString &pattern);
    void addSetting(const Core::Setting &setting);
    void addChoice(const Core::Setting &setting, const Store &store);
    void addPasswordRow();
    void addNodeHeadings();
    // Adds a field for each node. `key` is a key in the machine's "setup" object, or "bmc" for its
    // BMC.
    QList<QLineEdit *> addNodeRow(const QString &key, const Label &label);
    QLineEdit *addClusterRow(const QString &key, const Label &label, const QString &value,
                             const Store &store);
    void addField(QLineEdit *field, const QString &name, const QString &value, const Store &store);

    const Core::Stage *m_stage = nullptr;
    Core::ClusterProfile m_profile;
    QList<Core::ProfileMachine> m_nodes;
    QWidget *m_content = nullptr;
    QGridLayout *m_grid = nullptr;
    QList<Field> m_fields;
    QMap<Core::NodeName, QLineEdit *> m_passwords;
    QList<QWidget *> m_passwordRow;
    QList<Discovered> m_discovered;
    QMap<QString, Core::BmcPasswords> m_typedPasswords; // by stage and cluster
};
} // namespace Gui
