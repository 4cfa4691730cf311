// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confrecipes.h"

#include "core/clusterconf/corosyncrecipes.h"
#include "core/clusterconf/reader.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QLineEdit>
#include <QSpinBox>

using namespace Qt::StringLiterals;

namespace Gui
{
namespace
{
using namespace Core;

struct Said {
    Q_DECLARE_TR_FUNCTIONS(Gui::ConfRecipes)
};

// The context from which the functions below build their input fields.
struct Kitchen {
    ConfRecipeDialog &dialog;
    QByteArray file;
    LintContext known;
    int guest; // 0: none yet
    Document document; // cluster.conf only, like the next two
    ClusterConfig config;
    quint32 highestKnown;
};

QStringList nodesOf(const ClusterConfig &config)
{
    QStringList names;
    for (const ConfiguredNode &node : config.nodes)
        names << node.name.text();
    return names;
}

struct BmcQueries {
    NodeName node;
    QLineEdit *address;
    QLineEdit *login;
    QLineEdit *password;
};

void fenceByBmc(const Kitchen &kitchen)
{
    QList<BmcQueries> asked;
    for (const ConfiguredNode &node : kitchen.config.nodes) {
        if (!node.methods.isEmpty())
            continue;
        const QString name = node.name.text();
        asked << BmcQueries{node.name,
                            kitchen.dialog.addText(Said::tr("BMC address of %1").arg(name)),
                            kitchen.dialog.addText(Said::tr("login")),
                            kitchen.dialog.addText(Said::tr("password"), {}, true)};
    }
    kitchen.dialog.setMake([asked, kitchen] {
        QList<BmcOfNode> bmcs;
        for (const BmcQueries &one : asked) {
            if (!one.address->text().trimmed().isEmpty())
                bmcs << BmcOfNode{one.node, one.address->text().trimmed(), one.login->text(),
                                  one.password->text()};
        }
        return bmcs.isEmpty() ? Expected<Recipe>(failure(
                   ErrorKind::Refused,
                   message(asked.isEmpty()
                               ? QT_TRANSLATE_NOOP("Core", "every node already has a fence method")
                               : QT_TRANSLATE_NOOP("Core", "a BMC address is required"))))
                              : fencedByBmc(kitchen.document, bmcs, kitchen.highestKnown);
    });
}

void quorumDisk(const Kitchen &kitchen)
{
    constexpr int usual = 54;
    constexpr int least = 10;
    constexpr int most = 600;
    auto *label = kitchen.dialog.addText(Said::tr("Disk label (mkqdisk -l)"));
    auto *token = kitchen.dialog.addNumber(Said::tr("Token timeout"), usual, least, most, u" s"_s);
    auto *wins = kitchen.dialog.addCheck(
        Said::tr("Only the qdiskd master gets the vote (master_wins)"), true);
    kitchen.dialog.setMake([label, token, wins, kitchen] {
        return withQuorumDisk(
            kitchen.document,
            {label->text().trimmed(), std::chrono::seconds(token->value()), wins->isChecked()},
            kitchen.highestKnown);
    });
}

void guestUnderHa(const Kitchen &kitchen)
{
    constexpr int first = 100;
    constexpr int last = 999'999'999;
    auto *vmid = kitchen.dialog.addNumber(Said::tr("Guest ID"), std::max(kitchen.guest, first),
                                          first, last);
    kitchen.dialog.setMake([vmid, kitchen] {
        return withGuestUnderHa(kitchen.document, vmid->value(), kitchen.highestKnown);
    });
}

void guestOutOfHa(const Kitchen &kitchen)
{
    QStringList guests;
    for (const HaGuest &guest : kitchen.config.haGuests)
        guests << QString::number(guest.vmid);
    auto *vmid = kitchen.dialog.addChoice(Said::tr("Guest ID"), guests);
    if (kitchen.guest > 0)
        vmid->setCurrentText(QString::number(kitchen.guest));
    kitchen.dialog.setMake([vmid, kitchen] {
        return withoutGuestUnderHa(kitchen.document, vmid->currentText().toInt(),
                                   kitchen.highestKnown);
    });
}

void protectNode(const Kitchen &kitchen)
{
    constexpr int usual = 15;
    constexpr int most = 120;
    auto *node
        = kitchen.dialog.addChoice(Said::tr("Node hosting the guests"), nodesOf(kitchen.config));
    auto *delay = kitchen.dialog.addNumber(Said::tr("Fence delay"), usual, 1, most, u" s"_s);
    kitchen.dialog.setMake([node, delay, kitchen] {
        return withProtectedNode(kitchen.document, NodeName(node->currentText()),
                                 std::chrono::seconds(delay->value()), kitchen.highestKnown);
    });
}

// One strip for each supply; a server with a single supply leaves the second empty.
struct StripQuestions {
    QLineEdit *name;
    QLineEdit *address;
    QLineEdit *login;
    QLineEdit *password;
    QList<QLineEdit *> outlets; // by node
};

StripQuestions askStrip(const Kitchen &kitchen, int number)
{
    ConfRecipeDialog &dialog = kitchen.dialog;
    StripQuestions asked;
    asked.name
        = dialog.addText(Said::tr("PDU %1: name").arg(number), number == 1 ? u"pdu1"_s : QString());
    asked.address = dialog.addText(Said::tr("address"));
    asked.login = dialog.addText(Said::tr("login"));
    asked.password = dialog.addText(Said::tr("password"), {}, true);
    for (const QString &node : nodesOf(kitchen.config))
        asked.outlets << dialog.addText(Said::tr("outlet of %1").arg(node));
    return asked;
}

void secondMethod(const Kitchen &kitchen)
{
    const QStringList agents{u"fence_apc_snmp"_s, u"fence_apc"_s, u"fence_eaton_snmp"_s,
                             u"fence_wti"_s};
    auto *agent = kitchen.dialog.addChoice(Said::tr("PDU fence agent"), agents);
    const QList<StripQuestions> asked{askStrip(kitchen, 1), askStrip(kitchen, 2)};
    kitchen.dialog.setMake([agent, asked, nodes = nodesOf(kitchen.config), kitchen] {
        QList<PowerStrip> strips;
        QList<OutletsOfNode> outlets;
        for (const QString &node : nodes)
            outlets << OutletsOfNode{NodeName(node), {}};
        for (const StripQuestions &strip : asked) {
            const QString name = strip.name->text().trimmed();
            if (name.isEmpty())
                continue;
            strips << PowerStrip{name, agent->currentText(), strip.address->text().trimmed(),
                                 strip.login->text(), strip.password->text()};
            for (int i = 0; i < outlets.size(); ++i) {
                if (!strip.outlets[i]->text().trimmed().isEmpty())
                    outlets[i].outlets.append({name, strip.outlets[i]->text().trimmed()});
            }
        }
        return withSecondMethod(kitchen.document, strips, outlets, kitchen.highestKnown);
    });
}

// ---- for a corosync.conf

void secondLink(const Kitchen &kitchen)
{
    QList<QLineEdit *> asked;
    for (const QString &node : nodesOfCorosync(kitchen.file))
        asked << kitchen.dialog.addText(Said::tr("Address of %1 on the new link").arg(node));
    kitchen.dialog.setMake([asked, kitchen] {
        QStringList addresses;
        for (const QLineEdit *one : asked)
            addresses << one->text().trimmed();
        return withSecondLink(kitchen.file, addresses, kitchen.known);
    });
}

void linkAway(const Kitchen &kitchen)
{
    QStringList links;
    for (const int link : linksOfCorosync(kitchen.file))
        links << QString::number(link);
    auto *link = kitchen.dialog.addChoice(Said::tr("Link number"), links);
    link->setCurrentIndex(link->count() - 1);
    kitchen.dialog.setMake([link, kitchen] {
        return withoutLink(kitchen.file, link->currentText().toInt(), kitchen.known);
    });
}

void quorumServer(const Kitchen &kitchen)
{
    auto *host = kitchen.dialog.addText(Said::tr("Address of the quorum server"));
    kitchen.dialog.setMake([host, kitchen] {
        return withQuorumServer(kitchen.file, host->text().trimmed(), kitchen.known);
    });
}

void tieBreaker(const Kitchen &kitchen)
{
    auto *node = kitchen.dialog.addChoice(Said::tr("Node hosting the guests"),
                                          nodesOfCorosync(kitchen.file));
    kitchen.dialog.setMake([node, kitchen] {
        return withTieBreaker(kitchen.file, node->currentText(), kitchen.known);
    });
}

void longerToken(const Kitchen &kitchen)
{
    constexpr int usual = 10;
    constexpr int most = 60;
    auto *token = kitchen.dialog.addNumber(Said::tr("Token timeout"), usual, 1, most, u" s"_s);
    kitchen.dialog.setMake([token, kitchen] {
        return withLongerToken(kitchen.file, std::chrono::seconds(token->value()), kitchen.known);
    });
}

void quorumServerAway(const Kitchen &kitchen)
{
    kitchen.dialog.setMake([kitchen] { return withoutQuorumServer(kitchen.file, kitchen.known); });
}

// In the order of ConfRecipeId.
constexpr struct {
    const char *name;
    void (*ask)(const Kitchen &);
} confRecipes[]{
    {QT_TRANSLATE_NOOP("Gui::ConfRecipes", "Set up BMC fencing…"), fenceByBmc},
    {QT_TRANSLATE_NOOP("Gui::ConfRecipes", "Move from two_node to a quorum disk…"), quorumDisk},
    {QT_TRANSLATE_NOOP("Gui::ConfRecipes", "Put a guest under HA…"), guestUnderHa},
    {QT_TRANSLATE_NOOP("Gui::ConfRecipes", "Remove a guest from HA…"), guestOutOfHa},
    {QT_TRANSLATE_NOOP("Gui::ConfRecipes", "Add a fence delay…"), protectNode},
    {QT_TRANSLATE_NOOP("Gui::ConfRecipes", "Add a second fence level…"), secondMethod},
    {QT_TRANSLATE_NOOP("Gui::ConfRecipes", "Add a second link between the nodes…"), secondLink},
    {QT_TRANSLATE_NOOP("Gui::ConfRecipes", "Remove a link or change its addresses…"), linkAway},
    {QT_TRANSLATE_NOOP("Gui::ConfRecipes", "Add a quorum server…"), quorumServer},
    {QT_TRANSLATE_NOOP("Gui::ConfRecipes", "Remove the quorum server…"), quorumServerAway},
    {QT_TRANSLATE_NOOP("Gui::ConfRecipes", "Choose the tie-breaker node…"), tieBreaker},
    {QT_TRANSLATE_NOOP("Gui::ConfRecipes", "Increase the token timeout…"), longerToken},
};
} // namespace

bool isForCorosync(ConfRecipeId recipe)
{
    return recipe >= ConfRecipeId::SecondLink;
}

QString nameOf(ConfRecipeId recipe)
{
    return Said::tr(confRecipes[size_t(recipe)].name);
}

ConfRecipeDialog *recipeDialog(ConfRecipeId recipe, const QByteArray &file,
                               const LintContext &known, const Theme &theme, QWidget *parent,
                               int guest)
{
    Document document;
    ClusterConfig config;
    if (!isForCorosync(recipe)) {
        const Expected<Document> read = Document::fromBytes(file);
        if (!read)
            return nullptr;
        document = *read;
        config = clusterConfigOf(document);
    }
    auto *dialog = new ConfRecipeDialog(theme, file, parent);
    dialog->setWindowTitle(nameOf(recipe).remove(u'…'));
    confRecipes[size_t(recipe)].ask(
        {*dialog, file, known, guest, document, config, known.highestKnown()});
    return dialog;
}
} // namespace Gui
