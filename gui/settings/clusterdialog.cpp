// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/settings/clusterdialog.h"

#include "core/config/profilefile.h"
#include "gui/base/languagechange.h"
#include "gui/base/openbox.h"
#include "gui/base/widgets.h"
#include "gui/settings/machineform.h"
#include "gui/settings/machinetable.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFileInfo>
#include <QFontInfo>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QStackedWidget>

namespace Gui
{
namespace
{
constexpr QSize reviewSize(920, 720); // px; fits a table of three machines

QLabel *makeDialogLabel(const QString &style)
{
    QLabel *label = textLabel();
    label->setObjectName(style);
    return label;
}

// The value that the user typed for a key of the profile file.
QString enteredValue(const Core::ProfileMachine &machine, const QString &key)
{
    const QMap<QString, QString> texts{{QStringLiteral("address"), machine.address},
                                       {QStringLiteral("port"), QString::number(machine.port)},
                                       {QStringLiteral("user"), machine.user},
                                       {QStringLiteral("jumpHost"), machine.jumpHost},
                                       {QStringLiteral("bmc"), machine.bmc}};
    return texts.value(key, machine.name.text());
}

QString missingFieldMessage(const QString &key)
{
    if (key == QStringLiteral("address"))
        return ClusterDialog::tr("Enter an address.");
    return key == QStringLiteral("user") ? ClusterDialog::tr("Enter a user name.")
                                         : ClusterDialog::tr("Enter a name.");
}
} // namespace

ClusterDialog::ClusterDialog(QWidget *parent)
    : QDialog(parent), m_pages(new QStackedWidget), m_title(new QLabel),
      m_intro(makeDialogLabel(QStringLiteral("muted"))), m_form(new MachineForm),
      m_waiting(makeDialogLabel({})), m_name(new QLineEdit), m_role(new QComboBox),
      m_watcher(new QLineEdit), m_ipmi(new QCheckBox), m_table(new MachineTable),
      m_notes(makeDialogLabel(QStringLiteral("muted"))),
      m_error(makeDialogLabel(QStringLiteral("errorText"))), m_next(new QPushButton)
{
    QFont bold = m_title->font();
    bold.setBold(true);
    bold.setPixelSize(qRound(QFontInfo(bold).pixelSize() * 1.25));
    m_title->setFont(bold);
    for (QWidget *page : QList<QWidget *>{m_form, m_waiting, reviewPage()}) // in Page order
        m_pages->addWidget(page);
    m_back = withText(new QPushButton, [] { return tr("Back"); });
    auto *cancel = withText(new QPushButton, [] { return tr("Cancel"); });
    setLayout(vbox({m_title, m_intro, {m_pages, 1}, m_error, hbox({m_back, space, cancel, m_next})},
                   12, {24, 24, 24, 16}));
    m_next->setDefault(true);
    m_ticker.setInterval(1000);
    connect(&m_ticker, &QTimer::timeout, this, &ClusterDialog::updateElapsed);
    connect(m_back, &QPushButton::clicked, this, [this] {
        if (m_pages->currentIndex() == Waiting)
            emit discoveryCancelled();
        else
            m_bareServers.clear();
        showPage(First);
    });
    connect(m_next, &QPushButton::clicked, this, &ClusterDialog::goToNextPage);
    connect(cancel, &QPushButton::clicked, this, &ClusterDialog::reject);
    connect(m_form, &MachineForm::changed, this, &ClusterDialog::updateButtons);
    resize(680, 520);
    whenLanguageChanges(this, [this] { retranslate(); });
}

QWidget *ClusterDialog::reviewPage()
{
    auto *page = new QWidget;
    auto *fields = new QGridLayout;
    m_name->setObjectName(QStringLiteral("clusterName"));
    m_ipmi->setObjectName(QStringLiteral("ipmi"));
    m_role->addItems(QStringList(3)); // in Core::UserRole order; the first is the default
    fields->addWidget(labelFor(m_name, [] { return tr("Cluster &name"); }), 0, 0);
    fields->addWidget(m_name, 0, 1);
    fields->addWidget(labelFor(m_role, [] { return tr("My r&ole"); }), 1, 0);
    fields->addWidget(m_role, 1, 1);
    m_watcher->setObjectName(QStringLiteral("watcher"));
    fields->addWidget(labelFor(m_watcher, [] { return tr("&Watcher"); }), 2, 0);
    fields->addWidget(m_watcher, 2, 1);
    fields->addWidget(m_ipmi, 3, 1);
    page->setLayout(vbox({fields, {m_table, 1}, m_notes}, 12));
    connect(m_name, &QLineEdit::textChanged, this, &ClusterDialog::updateButtons);
    connect(m_watcher, &QLineEdit::textChanged, this, &ClusterDialog::updateButtons);
    connect(m_table, &QTableWidget::itemChanged, this, &ClusterDialog::updateButtons);
    return page;
}

void ClusterDialog::showProposal(const Core::ClusterProfile &profile,
                                 const QList<Core::Message> &notes)
{
    m_bareServers.clear();
    m_noteList = notes;
    showProfile(profile);
}

void ClusterDialog::connectTo(const QString &address)
{
    m_form->setAddress(address);
    if (m_next->isEnabled())
        goToNextPage();
}

void ClusterDialog::expectBareServers()
{
    m_expectsBareServers = true;
    m_form->expectBareServer();
    retranslate();
}

void ClusterDialog::addBareServer(const Core::ProfileMachine &server)
{
    if (m_bareServers.size() == 1 && m_bareServers.first().name == server.name)
        return showError({.kind = Core::ErrorKind::Refused,
                          .what = Core::Message::tr("This server is also named %1. The second "
                                                    "node requires a different host name.",
                                                    {server.name.text()})});
    m_bareServers << server;
    m_form->expectBareServer();
    if (!isNewCluster()) {
        showPage(First);
        return m_form->askForAnotherAddress();
    }
    m_noteList = {Core::Message::tr("These servers are not in a cluster yet. You can create one on "
                                    "the Setup page, with the administrator role.")};
    showProfile({.name = QStringLiteral("cluster"),
                 .machines = m_bareServers,
                 .role = Core::UserRole::Administrator});
}

void ClusterDialog::change(const Core::ClusterProfile &profile)
{
    m_isEditing = true;
    m_name->setEnabled(false); // the audit log, graphs and cluster.conf history use this name
    showProfile(profile);
}

void ClusterDialog::showProfile(const Core::ClusterProfile &profile)
{
    m_proposal = profile;
    m_name->setText(profile.name);
    m_role->setCurrentIndex(int(profile.role));
    m_watcher->setText(profile.watcher);
    m_ipmi->setChecked(profile.ipmiFromWorkstation);
    m_table->setMachines(profile.machines);
    showPage(Review);
    growToFitTable();
}

// Grows in all directions, within the screen.
void ClusterDialog::growToFitTable()
{
    const QRect screenRoom = screen()->availableGeometry();
    const QSize frame = frameGeometry().size() - geometry().size();
    const QRect room = screenRoom.adjusted(0, frame.height(), 0, 0);
    const QSize larger = reviewSize.boundedTo(room.size()).expandedTo(size());
    if (!isVisible()) // it is positioned when it is shown
        return resize(larger);
    QRect place(QPoint(), larger);
    place.moveCenter(geometry().center());
    place.moveRight(qMin(place.right(), room.right()));
    place.moveBottom(qMin(place.bottom(), room.bottom()));
    place.moveTopLeft({qMax(place.left(), room.left()), qMax(place.top(), room.top())});
    setGeometry(place);
}

void ClusterDialog::showError(const Core::Error &error)
{
    m_lastError = error;
    m_form->offerLegacyAlgorithms(true); // a new Proxmox VE 3 server fails without them
    showPage(First);
}

Core::ClusterProfile ClusterDialog::profile() const
{
    Core::ClusterProfile profile = m_proposal;
    profile.name = m_name->text().trimmed();
    profile.role = Core::UserRole(m_role->currentIndex());
    profile.watcher = m_watcher->text().trimmed();
    profile.ipmiFromWorkstation = m_ipmi->isChecked();
    profile.machines = m_table->machines();
    return profile;
}

void ClusterDialog::showPage(Page page)
{
    m_pages->setCurrentIndex(page);
    if (page == Waiting) {
        m_since.start();
        m_ticker.start();
    } else {
        m_ticker.stop();
    }
    retranslate();
}

void ClusterDialog::goToNextPage()
{
    if (m_pages->currentIndex() == First) {
        m_lastError.reset();
        showPage(Waiting);
        emit discoveryRequested(m_form->machine());
    } else if (!m_isEditing && QFileInfo::exists(Core::profilePath(profile().name))) {
        askToReplace();
    } else {
        finish();
    }
}

void ClusterDialog::finish()
{
    emit profileReady(profile());
    accept();
}

void ClusterDialog::askToReplace()
{
    const auto *box = confirmDiscard(
        {windowTitle(), tr("A cluster named %1 already exists.").arg(profile().name),
         tr("Replacing that cluster will delete its connection settings. If you are "
            "adding a different cluster, choose another name."),
         tr("Change the name"), tr("Replace")},
        *this, [this] { finish(); });
    connect(box->defaultButton(), &QPushButton::clicked, m_name, qOverload<>(&QWidget::setFocus));
}

void ClusterDialog::reject()
{
    if (m_pages->currentIndex() == Waiting)
        emit discoveryCancelled();
    QDialog::reject();
}

QString ClusterDialog::fault() const
{
    const bool first = m_pages->currentIndex() == First;
    Core::ClusterProfile profile = this->profile();
    if (first) { // only the typed fields can be invalid so far
        profile.name = QStringLiteral("new");
        profile.watcher.clear();
        profile.machines = {m_form->machine()};
        profile.machines[0].name = Core::NodeName(profile.name);
    }
    std::optional<Core::ProfileFault> fault = Core::profileValidationError(profile);
    if (!fault)
        return {};
    const bool named = fault->machine >= 0;
    const Core::ProfileMachine machine = profile.machines.value(fault->machine);
    const QString ofCluster = fault->key == u"watcher" ? profile.watcher : profile.name;
    const QString text = named ? enteredValue(machine, fault->key) : ofCluster;
    fault->why.args = QList<Core::Argument>{text} + fault->why.args.mid(1);
    const QString why
        = text.isEmpty() ? missingFieldMessage(fault->key) : rendered(fault->why, locale());
    return named && !first ? tr("%1: %2").arg(machine.name.text(), why) : why;
}

void ClusterDialog::updateButtons()
{
    const int page = m_pages->currentIndex();
    const bool complete = page != First || m_form->isComplete();
    const QString wrong = page != Waiting && complete ? fault() : QString();
    m_back->setVisible(page != First && !m_isEditing);
    m_next->setVisible(page != Waiting);
    m_next->setEnabled(complete && wrong.isEmpty());
    const bool failed = page == First && m_lastError;
    m_error->setText(wrong.isEmpty() && failed ? rendered(m_lastError->what, locale()) : wrong);
    m_error->setVisible(!m_error->text().isEmpty());
}

void ClusterDialog::updateElapsed()
{
    const Core::ProfileMachine machine = m_form->machine();
    const QString text = m_expectsBareServers || !m_bareServers.isEmpty()
        ? tr("Checking the server %1 (port %2)… %3")
        : tr("Discovering the cluster from %1 (port %2)… %3");
    m_waiting->setText(
        text.arg(machine.address, QString::number(machine.port),
                 Core::durationText(std::chrono::seconds(m_since.elapsed() / 1000), locale())));
}

void ClusterDialog::retranslate()
{
    const QString addTitle
        = m_expectsBareServers ? tr("Set up two new servers") : tr("Add a cluster");
    setWindowTitle(m_isEditing ? tr("Edit cluster") : addTitle);
    const bool review = m_pages->currentIndex() == Review;
    if (m_isEditing) {
        m_title->setText(tr("Connection settings of %1").arg(m_proposal.name));
        m_intro->setText(
            tr("The cluster itself is not changed. If it is open, Binôme reconnects."));
    } else if (review) {
        m_title->setText(tr("Machines found"));
        m_intro->setText(tr("Review these settings before Binôme connects to each machine. Nothing "
                            "was changed on the cluster."));
    } else if (!m_bareServers.isEmpty()) {
        m_title->setText(tr("Connect to the second server"));
        m_intro->setText(tr("%1 is not in a cluster. To set one up, enter the address of the "
                            "second server. Nothing is modified yet.")
                             .arg(m_bareServers.first().name.text()));
    } else if (m_expectsBareServers) {
        m_title->setText(tr("Connect to the first server"));
        m_intro->setText(
            tr("It needs Debian or Proxmox VE, and an SSH login. Nothing is modified yet."));
    } else {
        m_title->setText(tr("Connect to one node"));
        m_intro->setText(tr("Binôme discovers the other node, the quorum server and the BMCs from "
                            "this node. Nothing is modified."));
    }
    m_next->setText(m_isEditing ? tr("Save") : review ? tr("Save and open") : tr("Connect"));
    m_name->setToolTip(m_isEditing ? tr("The audit log and the graphs are stored under this name.")
                                   : QString());
    m_role->setItemText(0, tr("Read-only: cannot run actions"));
    m_role->setItemText(1, tr("Operator: can run actions"));
    m_role->setItemText(2, tr("Administrator: can also override a blocker, with a reason"));
    m_watcher->setPlaceholderText(tr("Optional: a machine below, or user@host:port"));
    m_watcher->setToolTip(
        tr("The machine that runs binomectl watch. Binôme reads its incidents, and "
           "shares notes and acknowledgements through it."));
    m_ipmi->setText(tr("Query the &BMCs from this computer"));
    m_ipmi->setToolTip(tr("Turn this off if this computer cannot reach the BMC network. The nodes "
                          "will query the BMCs instead."));
    QStringList notes;
    for (const Core::Message &note : std::as_const(m_noteList))
        notes << rendered(note, locale());
    m_notes->setText(notes.join(u'\n'));
    m_notes->setVisible(!notes.isEmpty());
    updateElapsed();
    updateButtons();
}
} // namespace Gui
