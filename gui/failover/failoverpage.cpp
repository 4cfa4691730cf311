// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/failover/failoverpage.h"

#include "core/incidents/failoverproofs.h"
#include "core/model/health/resourceterms.h"
#include "core/model/prediction/designrisks.h"
#include "gui/base/languagechange.h"
#include "gui/base/sourceages.h"
#include "gui/base/switcher.h"
#include "gui/base/widgets.h"
#include "gui/failover/matrixmodel.h"
#include "gui/failover/matrixview.h"

#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPromise>
#include <QPushButton>
#include <QThreadPool>

#include <algorithm>
#include <memory>
#include <utility>

namespace Gui
{
FailoverPage::FailoverPage(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_title(textLabel({}, "title")), m_filter(new QLineEdit(this)),
      m_depth(new Switcher(2, this)), m_parts(new QPushButton(this)),
      m_model(new MatrixModel(this)), m_matrix(new MatrixView(theme, *m_model, this)),
      m_empty(textLabel()), m_details(new FailureDetails(theme, this))
{
    m_filter->setClearButtonEnabled(true);
    m_filter->setMaximumWidth(220);
    m_parts->setObjectName(QStringLiteral("parts"));
    m_empty->setObjectName(QStringLiteral("muted"));
    m_empty->setAlignment(Qt::AlignCenter);
    auto *card = new QFrame(this);
    card->setObjectName(QStringLiteral("panelCard"));
    QLayout *head = hbox({{m_title, 1}, m_filter, m_depth, m_parts}, 8, {8, 0, 4, 0});
    card->setLayout(vbox({head, {m_matrix, 1}, {m_empty, 1}}, 2, {8, 8, 8, 6}));
    setLayout(vbox({card, {m_details, 1}}, 10));
    QWidget *previous = m_filter;
    for (QWidget *next : m_depth->findChildren<QWidget *>() + QWidgetList{m_parts, m_matrix}) {
        setTabOrder(previous, next);
        previous = next;
    }
    setFocusProxy(m_matrix);
    connectParts();
    whenLanguageChanges(this, [this] { retranslate(); });
}

void FailoverPage::connectParts()
{
    connect(&m_watcher, &QFutureWatcherBase::finished, this, [this] {
        if (!std::exchange(m_predicting, false))
            return; // discarded meanwhile
        m_scenarios = m_watcher.result();
        refresh();
    });
    connect(m_depth, &Switcher::chosen, this, [this] {
        discardScenarios();
        refresh();
    });
    connect(m_filter, &QLineEdit::textChanged, this, &FailoverPage::refresh);
    connect(m_matrix->horizontalHeader(), &QHeaderView::sortIndicatorChanged, this,
            &FailoverPage::refresh);
    connect(m_parts, &QPushButton::clicked, this, &FailoverPage::partsRequested);
    connect(m_matrix->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &FailoverPage::showDetails);
    connect(m_details, &FailureDetails::refreshRequested, this, &FailoverPage::showDetails);
    connect(m_details, &FailureDetails::fixRequested, this, &FailoverPage::applyFix);
    // The receivers may refresh the page, so they get a copy of the failures.
    connect(m_details, &FailureDetails::simulationRequested, this, [this] {
        if (const Scenario *scenario = selected())
            emit simulationRequested(QList(scenario->prediction.failures));
    });
    connect(m_details, &FailureDetails::drillRequested, this, [this] {
        if (const Scenario *scenario = selected())
            emit drillRequested(QList(scenario->prediction.failures));
    });
}

void FailoverPage::show(const ClusterView &view, const ClusterSource &source)
{
    m_view = view;
    if (m_source != &source) {
        m_source = &source;
        discardScenarios();
        m_model->setContent({});
        m_filter->clear();
    }
    refresh();
}

void FailoverPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    refresh();
}

FailureDepth FailoverPage::depth() const
{
    return FailureDepth(m_depth->choice());
}

void FailoverPage::discardScenarios()
{
    m_scenarios.reset();
    m_predicted.reset();
    m_predicting = false;
}

void FailoverPage::refresh()
{
    if (!isVisible() || !m_source || !m_view.snapshot)
        return;
    if (!m_predicting && m_predicted != m_view.snapshot)
        predict();
    showScenarios();
}

void FailoverPage::predict()
{
    m_predicting = true;
    m_predicted = m_view.snapshot;
    const auto promise = std::make_shared<QPromise<QList<Scenario>>>();
    promise->start();
    m_watcher.setFuture(promise->future());
    QThreadPool::globalInstance()->start([promise, view = m_view, depth = depth()] {
        promise->addResult(scenariosOf(view, depth));
        promise->finish();
    });
}

void FailoverPage::showScenarios()
{
    MatrixContent content{.scenarios = m_scenarios.value_or(QList<Scenario>()),
                          .filter = m_filter->text(),
                          .resources = Core::usesResourceTerms(*m_view.snapshot),
                          .checking = m_source->awaitsFirstPoll(),
                          .sortColumn = m_matrix->horizontalHeader()->sortIndicatorSection(),
                          .sortOrder = m_matrix->horizontalHeader()->sortIndicatorOrder()};
    for (Scenario &scenario : content.scenarios) {
        markStaleEvidence(scenario, factAgeLookup(*m_source));
        if (const auto proof = Core::lastProofOf(scenario.prediction.failures,
                                                 m_source->incidents(), *m_view.snapshot)) {
            scenario.lastSeen = proof->at.toLocalTime().date();
            scenario.failedThen = proof->fencingFailed;
        }
    }
    const std::optional<Scenario> before = selected() ? std::optional(*selected()) : std::nullopt;
    m_model->setContent(content);

    // A prediction takes milliseconds. The cards stay in place meanwhile, to avoid flicker.
    const QString empty = emptyText();
    m_empty->setText(empty);
    m_empty->setVisible(!empty.isEmpty());
    m_matrix->setVisible(empty.isEmpty());
    m_details->setVisible(empty.isEmpty());
    m_details->setEnabled(m_scenarios.has_value());
    m_filter->setVisible(m_model->guestCount() > MatrixModel::maxUngroupedGuests
                         || !m_filter->text().isEmpty());
    m_parts->setVisible(m_source->replay() == nullptr);
    if (!selected())
        restoreSelection(before);
    showDetails();
}

// Selects the same failure as before, or else the worst one.
void FailoverPage::restoreSelection(const std::optional<Scenario> &before)
{
    const QList<Scenario> &rows = m_model->scenarios();
    int chosen = 0;
    for (int row = 0; row < rows.size(); ++row) {
        if (before && rows[row].isSameFailure(*before)) {
            chosen = row;
            break;
        }
        if (worse(rows[chosen].tone(), rows[row].tone()) != rows[chosen].tone())
            chosen = row;
    }
    m_matrix->setCurrentIndex(m_model->index(chosen, 0));
}

const Scenario *FailoverPage::selected() const
{
    const int row = m_matrix->selectedRow();
    return row >= 0 && row < m_model->rowCount() ? &m_model->scenarios()[row] : nullptr;
}

void FailoverPage::showDetails()
{
    const Scenario *scenario = selected();
    if (!scenario || !m_source)
        return;
    m_details->show(*scenario, m_filter->text(), m_view, *m_source);
    m_details->showDrill(m_drillLookup ? m_drillLookup(scenario->prediction.failures)
                                       : DrillStatus());
}

QString FailoverPage::emptyText() const
{
    if (!m_scenarios)
        return {};
    if (m_source->awaitsFirstPoll() && m_model->guestCount() == 0)
        return tr("Checking…\nPredictions appear after the first poll of the nodes.");
    if (!m_scenarios->isEmpty())
        return {};
    if (depth() == FailureDepth::Double && !m_view.health.failures.isEmpty())
        return tr("No double failures to predict\nThis cluster has no active quorum server, "
                  "replication link or BMC.");
    return tr("No prediction\nNo node is a member of the cluster. Check the nodes and the "
              "connections to them.");
}

void FailoverPage::applyFix(const GapFix &fix)
{
    const Scenario *scenario = selected();
    if (!scenario)
        return;
    switch (fix.action) {
    case GapFix::Action::None:
        return;
    case GapFix::Action::AcceptRisk:
    case GapFix::Action::ReopenRisk:
        return emit riskDecisionRequested(Core::riskId(scenario->prediction.failures));
    case GapFix::Action::EditParts:
        return emit partsRequested();
    case GapFix::Action::Recipe:
        return emit recipeRequested(fix.recipe, fix.guest);
    case GapFix::Action::Plan:
        return emit planRequested(fix.verb);
    case GapFix::Action::ShowPage:
        return emit pageRequested(fix.page);
    }
}

void FailoverPage::retranslate()
{
    m_title->setText(tr("What happens if…"));
    m_filter->setPlaceholderText(tr("Filter by name"));
    m_filter->setAccessibleName(tr("Filter by name"));
    m_depth->setTexts({tr("Single failures"), tr("Double failures")});
    m_parts->setText(tr("Power and switches…"));
    m_parts->setToolTip(
        tr("Specify shared power supplies and switches to predict the impact of their failure"));
    m_matrix->setAccessibleName(tr("Predicted outcome of each failure"));
    m_model->retranslate();
    m_details->retranslate();
    refresh();
}
} // namespace Gui
