// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/splitbrain.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QLineEdit;
class QVBoxLayout;

namespace Gui
{
// What is copied away from the side that is given up, where to, and whether it comes back. What
// has to be copied is ticked; without its tick it is lost, and that is said.
class SplitBrainSaving : public QWidget
{
    Q_OBJECT
public:
    explicit SplitBrainSaving(const Core::ResourceName &resource, QWidget *parent = nullptr);
    // Of that side of the split; null: nobody has chosen yet, and nothing is shown.
    void tell(const Core::SplitBrain &split, const Core::SplitSide *victim);
    void take(const Core::SplitBrainWish &wish); // as it was chosen before
    void put(Core::SplitBrainWish &wish) const;
    QString missing() const; // what has to be chosen before a repair is planned; empty: nothing

signals:
    void changed(); // by the person

private:
    struct Offer {
        Core::SplitVolume volume;
        bool must = false;
        bool returns = false; // nobody uses it on the side that is kept
        friend bool operator==(const Offer &, const Offer &) = default;
    };
    static QList<Offer> offersOf(const Core::SplitBrain &split, const Core::SplitSide &victim);
    void rebuild(const QList<Offer> &offers);
    void retell();
    bool isTicked(const QString &path) const;
    QStringList paths(bool must, bool ticked) const;
    QStringList returning() const;

    Core::NodeName m_victim;
    QList<Offer> m_offers;
    QMap<QString, bool> m_ticks; // by the person, by "GROUP/VOLUME"
    bool m_restoring = false;
    QLabel *m_intro;
    QVBoxLayout *m_list;
    QLabel *m_lost;
    QLabel *m_where;
    QLineEdit *m_folder;
    QCheckBox *m_back;
};
} // namespace Gui
