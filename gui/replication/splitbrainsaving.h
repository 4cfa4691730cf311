// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/repairplan.h"
#include "core/action/splitbrain/splitbrain.h"

#include <QWidget>

class QLabel;
class QLineEdit;
class QVBoxLayout;

namespace Gui
{
// Selects the volumes of the discarded side to save, and the target folder. Volumes that may
// contain that side's writes are checked by default; unchecking one shows the resulting data loss.
class SplitBrainSaving : public QWidget
{
    Q_OBJECT
public:
    explicit SplitBrainSaving(const Core::ResourceName &resource, QWidget *parent = nullptr);
    // Null means that no side is chosen yet, and hides the widget.
    void refreshText(const Core::SplitSide *victim);
    void setRootPrefixes(const QHash<Core::NodeName, QString> &roots) { m_rootPrefixes = roots; }
    void restoreRequest(const Core::RepairRequest &request); // restores an earlier choice
    void applyToRequest(Core::RepairRequest &request) const;
    QString missingInputText() const; // names the input that is still required; empty if complete

signals:
    void changed(); // emitted on user input

private:
    struct Offer {
        Core::SplitVolume volume;
        bool isMandatory = false;
        friend bool operator==(const Offer &, const Offer &) = default;
    };
    static QList<Offer> volumeBackupOffers(const Core::SplitSide &victim);
    void rebuild(const QList<Offer> &offers);
    void updateBackupTexts();
    bool isVolumeChecked(const QString &path) const;
    QStringList paths(bool isMandatory, bool ticked) const;

    Core::NodeName m_victim;
    QHash<Core::NodeName, QString> m_rootPrefixes; // empty for real machines
    QList<Offer> m_offers;
    QMap<QString, bool> m_ticks; // the user's choices, by "GROUP/VOLUME"
    bool m_restoring = false;
    bool m_whole = false;
    QLabel *m_intro;
    QVBoxLayout *m_list;
    QLabel *m_lost;
    QLabel *m_folderLabel;
    QLineEdit *m_folder;
    QLabel *m_afterwardsNote;
};
} // namespace Gui
