// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/setup/setupform.h"

#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/setup/candidatebox.h"

#include <QComboBox>
#include <QFileDialog>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace Gui
{
using namespace Qt::StringLiterals;

namespace
{
QString serverAddressText(const Core::ProfileMachine &server)
{
    QString text = server.address;
    if (server.port != 22)
        text = (text.contains(u':') ? u"[%1]:%2"_s : u"%1:%2"_s).arg(text).arg(server.port);
    return server.user == u"root" ? text : server.user + u'@' + text;
}

void storeForMachine(Core::ClusterProfile &profile, const Core::NodeName &name, const QString &key,
                     const QString &text)
{
    const auto machine = std::ranges::find(profile.machines, name, &Core::ProfileMachine::name);
    if (machine == profile.machines.end())
        return;
    if (key == u"bmc")
        machine->bmc = text;
    else
        Core::setSetupValue(machine->unknown, key, text);
}

QString typedPasswordsKey(const char *stageId, const QString &cluster)
{
    return QString::fromLatin1(stageId) + u' ' + cluster;
}

void setCandidatePlaceholders(const QList<QLineEdit *> &fields)
{
    for (QLineEdit *field : fields)
        whenLanguageChanges(
            field, [field] { field->setPlaceholderText(SetupForm::tr("Choose from the list")); });
}
} // namespace

SetupForm::SetupForm(QWidget *parent) : QWidget(parent)
{
    setLayout(vbox({}));
}

void SetupForm::load(const Core::Stage &stage, const Core::ClusterProfile &profile)
{
    const QLatin1StringView id(stage.id);
    m_stage = &stage;
    m_profile = profile;
    m_nodes = profile.machines;
    m_nodes.removeIf([](const Core::ProfileMachine &machine) {
        return machine.kind != Core::ProfileMachineKind::Node;
    });
    m_fields.clear();
    m_passwords.clear();
    m_passwordRow.clear();
    m_discovered.clear();
    delete m_content;
    m_content = new QWidget;
    m_grid = new QGridLayout(m_content);
    m_grid->setContentsMargins({});
    if (id == u"network") {
        addNetworkFields();
    } else if (id == u"cluster") {
        addClusterRow(
            u"clusterName"_s, [] { return tr("Name in corosync"); },
            Core::setupValue(profile.unknown, u"clusterName"_s),
            [](Core::ClusterProfile &kept, const QString &text) {
                Core::setSetupValue(kept.unknown, u"clusterName"_s, text);
            })
            ->setPlaceholderText(profile.name);
    } else if (id == u"fencing") {
        addFencingFields();
    } else if (id == u"quorum-server") {
        addQuorumFields();
    } else if (stage.readsWatcher) {
        addWatcherField();
    }
    for (const Core::Setting &setting : stage.settings)
        addSetting(setting);
    addPasswordRow();
    layout()->addWidget(m_content);
}

void SetupForm::addSetting(const Core::Setting &setting)
{
    const QString key = QString::fromLatin1(setting.key);
    const Label label = [text = setting.label] { return Core::rendered(text); };
    const Store store = [key](Core::ClusterProfile &kept, const QString &text) {
        Core::setSetupValue(kept.unknown, key, text);
    };
    if (!setting.choices.isEmpty())
        return addChoice(setting, store);
    const QList<QLineEdit *> fields = setting.scope == Core::SettingScope::Node
        ? addNodeRow(key, label)
        : QList{addClusterRow(key, label, Core::setupValue(m_profile.unknown, key), store)};
    if (*setting.localFiles != '\0')
        addBrowseButton(fields.first(), QString::fromLatin1(setting.localFiles));
    const QString defaultValue = QString::fromLatin1(setting.defaultValue);
    const QString example = QString::fromLatin1(setting.example);
    for (QLineEdit *field : fields) {
        whenLanguageChanges(field, [=] {
            field->setPlaceholderText(example.isEmpty() ? defaultValue
                                                        : tr("Example: %1").arg(example));
        });
    }
}

void SetupForm::addChoice(const Core::Setting &setting, const Store &store)
{
    const QString key = QString::fromLatin1(setting.key);
    auto *box = new QComboBox;
    box->setObjectName(key);
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    for (const Core::SettingChoice &choice : setting.choices)
        box->addItem(QString(), QString::fromLatin1(choice.value));
    const QString storedValue = Core::setupValue(m_profile.unknown, key);
    box->setCurrentIndex(box->findData(
        storedValue.isEmpty() ? QString::fromLatin1(setting.defaultValue) : storedValue));
    whenLanguageChanges(box, [box, setting] {
        box->setAccessibleName(Core::rendered(setting.label));
        for (int index = 0; index < box->count(); ++index)
            box->setItemText(index, Core::rendered(setting.choices[index].label));
    });
    connect(box, &QComboBox::currentIndexChanged, this, &SetupForm::edited);
    const auto text = [box] { return box->currentData().toString(); };
    m_fields.append({box, text, text(), store});
    const int row = m_grid->rowCount();
    m_grid->addWidget(labelFor(box, [label = setting.label] { return Core::rendered(label); }), row,
                      0);
    m_grid->addWidget(box, row, 1, 1, 2);
}

void SetupForm::addNetworkFields()
{
    const QList<QLineEdit *> addresses
        = addNodeRow(u"clusterAddress"_s, [] { return tr("Cluster address"); });
    const QList<QLineEdit *> replication
        = addNodeRow(u"replicationAddress"_s, [] { return tr("Replication address"); });
    setCandidatePlaceholders(
        addNodeRow(u"replicationInterface"_s, [] { return tr("Replication interface"); }));
    for (qsizetype index = 0; index < m_nodes.size(); ++index) {
        addresses[index]->setPlaceholderText(m_nodes[index].address);
        whenLanguageChanges(replication[index], [field = replication[index], index] {
            field->setPlaceholderText(tr("Example: %1").arg(u"10.0.0.%1/24"_s.arg(index + 1)));
        });
    }
}

void SetupForm::addFencingFields()
{
    setCandidatePlaceholders(addNodeRow(u"bmc"_s, [] { return tr("BMC (user@address)"); }));
    addNodeRow(u"bmcGuid"_s, [] { return tr("BMC GUID (optional)"); });
    addClusterRow(
        u"ipmiCipher"_s, [] { return tr("IPMI cipher suite"); },
        Core::setupValue(m_profile.unknown, u"ipmiCipher"_s),
        [](Core::ClusterProfile &kept, const QString &text) {
            Core::setSetupValue(kept.unknown, u"ipmiCipher"_s,
                                text.isEmpty() ? QJsonValue() : QJsonValue(text.toInt()));
        })
        ->setPlaceholderText(QString::number(Core::SetupSpec().ipmiCipher));
}

void SetupForm::addPasswordRow()
{
    const Label label = [text = m_stage->passwordLabel] { return Core::rendered(text); };
    const int row = m_grid->rowCount();
    const QString key = typedPasswordsKey(m_stage->id, m_profile.name);
    for (const Core::ProfileMachine &node : std::as_const(m_nodes)) {
        auto *field = new QLineEdit;
        field->setObjectName(u"password-"_s + node.name.text());
        field->setEchoMode(QLineEdit::Password);
        field->setText(QString::fromUtf8(m_typedPasswords[key][node.name].view()));
        connect(field, &QLineEdit::textChanged, this,
                [this, key, name = node.name](const QString &text) {
                    m_typedPasswords[key][name] = Core::Password(text.toUtf8());
                });
        whenLanguageChanges(field, [field, label, name = node.name, first = m_nodes.first().name] {
            field->setAccessibleName(tr("%1 of %2").arg(label(), name.text()));
            if (name != first)
                field->setPlaceholderText(tr("Same as %1").arg(first.text()));
        });
        m_passwords.insert(node.name, field);
        m_passwordRow << field;
        m_grid->addWidget(field, row, int(m_passwordRow.size()));
    }
    m_passwordRow << withText(new QLabel, label);
    m_grid->addWidget(m_passwordRow.last(), row, 0);
}

void SetupForm::addQuorumFields()
{
    const auto server = std::ranges::find(
        m_profile.machines, Core::ProfileMachineKind::QuorumServer, &Core::ProfileMachine::kind);
    QLineEdit *field = addClusterRow(
        u"quorumServer"_s, [] { return tr("Quorum server"); },
        server == m_profile.machines.end() ? QString() : serverAddressText(*server),
        Core::setQuorumServer);
    whenLanguageChanges(
        field, [field] { field->setPlaceholderText(tr("Address, or user@address:port")); });
}

void SetupForm::addWatcherField()
{
    auto *box = new CandidateBox;
    for (const Core::ProfileMachine &machine : std::as_const(m_profile.machines)) {
        if (machine.kind == Core::ProfileMachineKind::QuorumServer)
            box->setCandidates({{machine.name.text(), Core::Message::tr("Quorum server")}});
    }
    addField(box->lineEdit(), u"watcher"_s, m_profile.watcher,
             [](Core::ClusterProfile &kept, const QString &text) { kept.watcher = text; });
    whenLanguageChanges(box, [box, field = box->lineEdit()] {
        box->setAccessibleName(tr("Watcher's machine"));
        field->setAccessibleName(box->accessibleName());
        field->setPlaceholderText(tr("user@address:port, or the name of the quorum server"));
    });
    m_grid->addWidget(labelFor(box, [] { return tr("Watcher's machine"); }), 0, 0);
    m_grid->addWidget(box, 0, 1);
}

void SetupForm::addBrowseButton(QLineEdit *field, const QString &pattern)
{
    auto *button = withText(new QPushButton, [] { return tr("Browse…"); });
    connect(button, &QPushButton::clicked, field, [this, field, pattern] {
        auto *dialog = new QFileDialog(this, field->accessibleName(), field->text(), pattern);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setFileMode(QFileDialog::ExistingFile);
        connect(dialog, &QFileDialog::fileSelected, field, &QLineEdit::setText);
        dialog->open();
    });
    m_grid->addWidget(button, m_grid->rowCount() - 1, 2);
}

void SetupForm::addNodeHeadings()
{
    if (m_grid->itemAtPosition(0, 1))
        return;
    for (int index = 0; index < m_nodes.size(); ++index)
        m_grid->addWidget(textLabel(m_nodes[index].name.text(), "section"), 0, index + 1);
}

QList<QLineEdit *> SetupForm::addNodeRow(const QString &key, const Label &label)
{
    addNodeHeadings();
    const int row = m_grid->rowCount();
    QList<QLineEdit *> fields;
    for (const Core::ProfileMachine &node : std::as_const(m_nodes)) {
        const Core::CandidateFinder finder = Core::candidateFinderFor(key);
        CandidateBox *box = finder ? new CandidateBox : nullptr;
        QLineEdit *field = box ? box->lineEdit() : new QLineEdit;
        QWidget *cell = field;
        if (box) {
            m_discovered.append({box, finder, node.name});
            cell = box;
        }
        addField(field, key + u'-' + node.name.text(),
                 key == u"bmc" ? node.bmc : Core::setupValue(node.unknown, key),
                 [name = node.name, key](Core::ClusterProfile &kept, const QString &text) {
                     storeForMachine(kept, name, key, text);
                 });
        whenLanguageChanges(cell, [cell, field, label, name = node.name.text()] {
            cell->setAccessibleName(tr("%1 of %2").arg(label(), name));
            field->setAccessibleName(cell->accessibleName());
        });
        fields << field;
        m_grid->addWidget(cell, row, int(fields.size()));
    }
    m_grid->addWidget(withText(new QLabel, label), row, 0);
    return fields;
}

QLineEdit *SetupForm::addClusterRow(const QString &key, const Label &label, const QString &value,
                                    const Store &store)
{
    const int row = m_grid->rowCount();
    auto *field = new QLineEdit;
    addField(field, key, value, store);
    whenLanguageChanges(field, [field, label] { field->setAccessibleName(label()); });
    m_grid->addWidget(labelFor(field, label), row, 0);
    m_grid->addWidget(field, row, 1);
    return field;
}

void SetupForm::addField(QLineEdit *field, const QString &name, const QString &value,
                         const Store &store)
{
    field->setText(value);
    field->setObjectName(name);
    connect(field, &QLineEdit::textChanged, this, &SetupForm::edited);
    m_fields.append({field, [field] { return field->text().trimmed(); }, value, store});
}

void SetupForm::offerCandidates(const Core::SetupState &state)
{
    for (const Discovered &discoveredField : std::as_const(m_discovered)) {
        discoveredField.box->setCandidates(
            state.surveys.contains(discoveredField.node) ? discoveredField.find(
                state.of(discoveredField.node), state.spec.node(discoveredField.node))
                                                         : QList<Core::Candidate>());
    }
}

// Qt puts a new widget at the end of the window's tab order.
void SetupForm::placeInTabOrderAfter(QWidget &previous)
{
    QWidget *last = &previous;
    for (int index = 0; index < m_grid->count(); ++index) {
        QWidget *next = m_grid->itemAt(index)->widget();
        if ((next->focusPolicy() & Qt::TabFocus) != 0)
            setTabOrder(std::exchange(last, next), next);
    }
}

void SetupForm::setBmcPassword(const QString &cluster, const Core::NodeName &node,
                               const QString &password)
{
    const QString key = typedPasswordsKey("fencing", cluster);
    m_typedPasswords[key][node] = Core::Password(password.toUtf8());
    if (m_passwords.contains(node) && key == typedPasswordsKey(m_stage->id, m_profile.name))
        m_passwords[node]->setText(password);
}

void SetupForm::setPasswordsVisible(bool visible)
{
    for (QWidget *widget : std::as_const(m_passwordRow))
        widget->setVisible(visible);
}

void SetupForm::forgetPasswords(const Core::Stage &stage, const QString &cluster)
{
    if (&stage == m_stage && cluster == m_profile.name) {
        for (QLineEdit *field : std::as_const(m_passwords))
            field->setText({}); // unlike clear(), this cannot be undone
    }
    m_typedPasswords.remove(typedPasswordsKey(stage.id, cluster));
}

bool SetupForm::isModified() const
{
    return std::ranges::any_of(m_fields,
                               [](const Field &field) { return field.text() != field.loaded; });
}

void SetupForm::applyTo(Core::ClusterProfile &profile) const
{
    for (const Field &field : m_fields) {
        if (const QString text = field.text(); text != field.loaded)
            field.store(profile, text);
    }
}

QString SetupForm::errorTextWithFieldLabel(Core::Error error) const
{
    // The key has the form "machines[1].setup.replicationAddress".
    const QString key = error.position.value_or(Core::ErrorPosition()).key;
    const qsizetype index = key.section(u'[', 1).section(u']', 0, 0).toInt();
    const Core::ProfileMachine machine = m_profile.machines.value(index);
    const QString name = key.section(u'.', -1);
    const QStringList candidates{name, name + u'-' + machine.name.text(), u"quorumServer"_s};
    for (const Field &field : m_fields) {
        if (!key.isEmpty() && candidates.contains(field.edit->objectName()))
            error.what.args = {field.edit->accessibleName()};
    }
    return Core::rendered(error.what);
}

Core::BmcPasswords SetupForm::passwords() const
{
    Core::BmcPasswords passwords;
    for (const Core::ProfileMachine &node : m_nodes) {
        const QLineEdit *field = m_passwords[node.name];
        if (field->text().isEmpty())
            field = m_passwords[m_nodes.first().name];
        if (!field->isHidden())
            passwords.insert(node.name, Core::Password(field->text().toUtf8()));
    }
    return passwords;
}
} // namespace Gui
