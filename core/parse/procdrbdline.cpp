// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/procdrbdline.h"

#include "core/parse/logtime.h"

#include <algorithm>
#include <limits>

namespace Core::ProcDrbdLine
{
namespace
{
bool isLetter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

bool isFlag(char c)
{
    return (c >= 'a' && c <= 'z') || c == '-';
}

std::optional<DrbdWord> drbdWord(QByteArrayView text, bool (*allowed)(char))
{
    DrbdWord word;
    if (text.isEmpty() || text.size() >= qsizetype(word.text.size())
        || !std::all_of(text.begin(), text.end(), allowed))
        return std::nullopt;
    std::copy(text.begin(), text.end(), word.text.begin());
    return word;
}

// Reads "Primary/Secondary". With `single`, also accepts one word such as "Consistent", which DRBD
// 0.7 prints for the local disk.
void readPair(Cursor &cursor, DrbdWord &local, DrbdWord &peer, bool single)
{
    Cursor start = cursor;
    Cursor both(cursor.word(), cursor.lineNumber());
    const std::optional<DrbdWord> first = drbdWord(both.until('/'), isLetter);
    std::optional<DrbdWord> second;
    if (both.skip('/'))
        second = drbdWord(both.rest(), isLetter);
    if (!first || (!second && (!single || !both.atEnd())))
        throw start.failure(Message::tr("two states separated by a slash"));
    local = *first;
    peer = second.value_or(DrbdWord());
}

// The protocol letter is a space without a network configuration, so columns are unreliable; the
// flags start with a lower-case letter. 8.3.1 to 8.3.8 may print a NUL as the fifth flag.
void readProtocolAndFlags(Cursor &cursor, ProcDrbdDevice &device)
{
    cursor.skipBlanks();
    const char letter = cursor.peek();
    if (letter >= 'A' && letter <= 'C') {
        cursor.skip(letter);
        device.protocol = letter;
        cursor.skipBlanks();
    }
    const Cursor start = cursor;
    QByteArrayView flags = cursor.word();
    while (flags.endsWith('\0'))
        flags.chop(1);
    const std::optional<DrbdWord> word = drbdWord(flags, isFlag);
    if (!word || flags.size() < 4 || flags.size() > 6 || (flags[0] != 'r' && flags[0] != 's'))
        throw start.failure(Message::tr("flags like %1", {QStringLiteral("r-----")}));
    device.flags = *word;
}

void readStates(Cursor &cursor, ProcDrbdDevice &device)
{
    cursor.skipBlanks();
    if (!cursor.skip("ro:") && !cursor.skip("st:"))
        throw cursor.failure(Message::tr("the roles after %1 or %2",
                                         {QStringLiteral("ro:"), QStringLiteral("st:")}));
    readPair(cursor, device.localRole, device.peerRole, false);
    cursor.skipBlanks();
    if (cursor.skip("ld:"))
        return readPair(cursor, device.localDisk, device.peerDisk, true);
    if (!cursor.skip("ds:"))
        throw cursor.failure(Message::tr("the disk states after %1 or %2",
                                         {QStringLiteral("ds:"), QStringLiteral("ld:")}));
    readPair(cursor, device.localDisk, device.peerDisk, false);
    readProtocolAndFlags(cursor, device);
}

using Counter = std::optional<quint64> DrbdCounters::*;
struct NamedCounter {
    char name[3];
    Counter counter;
};
constexpr std::array namedCounters{
    NamedCounter{"ns", &DrbdCounters::ns}, NamedCounter{"nr", &DrbdCounters::nr},
    NamedCounter{"dw", &DrbdCounters::dw}, NamedCounter{"dr", &DrbdCounters::dr},
    NamedCounter{"al", &DrbdCounters::al}, NamedCounter{"bm", &DrbdCounters::bm},
    NamedCounter{"lo", &DrbdCounters::lo}, NamedCounter{"pe", &DrbdCounters::pe},
    NamedCounter{"ua", &DrbdCounters::ua}, NamedCounter{"ap", &DrbdCounters::ap},
    NamedCounter{"ep", &DrbdCounters::ep}};

Counter counterAt(const Cursor &cursor)
{
    const QByteArrayView rest = cursor.rest();
    if (rest.size() < 4 || rest[2] != ':')
        return nullptr;
    for (const NamedCounter &named : namedCounters) {
        if (rest[0] == named.name[0] && rest[1] == named.name[1])
            return named.counter;
    }
    return nullptr;
}

// lo, pe, ua and ap are signed in the kernel. A negative value is a miscount and becomes unknown.
std::optional<quint64> readCount(Cursor &cursor)
{
    const bool negative = cursor.skip('-');
    const std::optional<quint64> value = cursor.number<quint64>();
    if (!value)
        throw cursor.failure(Message::tr("a number"));
    return negative ? std::nullopt : value;
}

std::optional<Bytes> readOutOfSync(Cursor &cursor)
{
    const Cursor start = cursor;
    const std::optional<quint64> kib = readCount(cursor);
    if (kib > quint64(std::numeric_limits<qint64>::max() / 1024))
        throw start.failure(Message::tr("a size in KiB"));
    return kib ? std::optional(fromKiB(qint64(*kib))) : std::nullopt;
}

void readCounter(Cursor &cursor, DrbdCounters &counters)
{
    if (const Counter counter = counterAt(cursor)) {
        cursor.skip(cursor.rest().first(3));
        counters.*counter = readCount(cursor);
    } else if (cursor.skip("oos:")) {
        counters.outOfSync = readOutOfSync(cursor);
    } else if (cursor.skip("wo:") && isLetter(cursor.peek())) {
        counters.writeOrder = cursor.peek();
        cursor.skip(cursor.peek());
    } else {
        throw cursor.failure(Message::tr("a counter like %1", {QStringLiteral("ns:0")}));
    }
}
} // namespace

void expectEnd(Cursor &cursor)
{
    cursor.skipBlanks();
    if (!cursor.atEnd() && cursor.peek() != '\0') // an old flag's NUL may be followed by a blank
        throw cursor.failure(Message::tr("the end of the line"));
}

// Starts after "cs:".
void readDevice(Cursor &cursor, ProcDrbdDevice &device)
{
    const Cursor start = cursor;
    const std::optional<DrbdWord> connection = drbdWord(cursor.word(), isLetter);
    if (!connection)
        throw start.failure(Message::tr("a connection state"));
    device.connection = *connection;
    if (connection->view() != QByteArrayView("Unconfigured"))
        readStates(cursor, device);
    expectEnd(cursor);
}

bool startsCounters(const Cursor &cursor)
{
    return counterAt(cursor) || cursor.rest().startsWith("wo:") || cursor.rest().startsWith("oos:");
}

void readCounters(Cursor &cursor, DrbdCounters &counters, bool &complete)
{
    for (cursor.skipBlanks(); !cursor.atEnd(); cursor.skipBlanks()) {
        // Up to 8.2.5 the last counter is ap, then oos.
        complete = cursor.rest().startsWith("ap:") || cursor.rest().startsWith("oos:");
        readCounter(cursor, counters);
        if (!cursor.atEnd() && !isBlank(cursor.peek()))
            throw cursor.failure(Message::tr("a space"));
    }
}

namespace
{
// Thousands grouping: "1,024", "1,234,567", and before 8.3.10 "1024,000", which is 1024000.
std::optional<quint64> groupedNumber(Cursor &cursor)
{
    std::optional<quint64> value = cursor.number<quint64>();
    while (value && cursor.peek() == ',') {
        cursor.skip(',');
        const QByteArrayView group = cursor.digits();
        const std::optional<quint64> low = number<quint64>(group);
        if (group.size() != 3 || !low || *value > 1'000'000'000'000)
            return std::nullopt;
        value = *value * 1000 + *low;
    }
    return value;
}

Bytes readSpeed(Cursor &cursor)
{
    cursor.skipBlanks();
    const Cursor start = cursor;
    const std::optional<quint64> kib = groupedNumber(cursor);
    if (!kib || *kib > 1'000'000'000'000)
        throw start.failure(Message::tr("a speed in KiB/s"));
    return fromKiB(qint64(*kib));
}

using std::chrono::seconds; // lupdate would take a qualified name for the context
seconds readTimeRemaining(Cursor &cursor)
{
    cursor.skipBlanks();
    const Cursor start = cursor;
    const std::optional<std::chrono::seconds> time = durationAt(cursor);
    if (!time)
        throw start.failure(Message::tr("a time like %1", {QStringLiteral("0:04:08")}));
    return *time;
}

// "(63,100 -- 61,736)": with proc_details the 3 s average comes before the long-term average.
void readAverage(Cursor &cursor, SyncProgress &progress)
{
    cursor.skipBlanks();
    if (!cursor.skip('('))
        return; // 0.7 to 8.0 may stop after the speed
    progress.average = readSpeed(cursor);
    cursor.skipBlanks();
    if (cursor.skip("--"))
        progress.average = readSpeed(cursor);
    if (!cursor.skip(')'))
        throw cursor.failure(Message::tr("a closing bracket"));
}

// "(LEFT/TOTAL)U": the remaining amount comes first; U is M when the run is larger than 4 GiB, else
// K.
void readRemainingAndTotal(Cursor &cursor, SyncProgress &progress)
{
    cursor.skipBlanks();
    const Cursor start = cursor;
    const bool open = cursor.skip('(');
    const std::optional<quint64> left = cursor.number<quint64>();
    const bool slash = cursor.skip('/');
    const std::optional<quint64> total = cursor.number<quint64>();
    const bool closed = cursor.skip(')');
    const bool mib = cursor.skip('M');
    const quint64 most = quint64(std::numeric_limits<qint64>::max()) >> 20;
    if (!open || !left || !slash || !total || !closed || (!mib && !cursor.skip('K')) || *left > most
        || *total > most)
        throw start.failure(Message::tr("amounts like %1", {QStringLiteral("(120/1024)K")}));
    const int shift = mib ? 20 : 10;
    progress.left = Bytes{qint64(*left) << shift};
    progress.total = Bytes{qint64(*total) << shift};
}

void readPercent(Cursor &cursor, SyncProgress &progress)
{
    cursor.skipBlanks(); // none before "100.0%"
    const Cursor start = cursor;
    const std::optional<quint16> integerPart = cursor.number<quint16>();
    const bool point = cursor.skip('.') || cursor.skip(',');
    const std::optional<quint16> tenths = cursor.number<quint16>();
    const int permille = integerPart.value_or(0) * 10 + tenths.value_or(0);
    if (!integerPart || !point || !tenths || *tenths > 9 || permille > 1000 || !cursor.skip('%'))
        throw start.failure(Message::tr("a percentage like %1", {QStringLiteral("12.3%")}));
    progress.percent = permille / 10.0;
}
} // namespace

// Starts after "finish:". "want:" is printed if this side drives the resync.
void readFinishLine(Cursor &cursor, SyncProgress &progress)
{
    progress.finish = readTimeRemaining(cursor);
    cursor.skipBlanks();
    if (!cursor.skip("speed:"))
        throw cursor.failure(Message::tr("the speed"));
    progress.speed = readSpeed(cursor);
    readAverage(cursor, progress);
    cursor.skipBlanks();
    if (cursor.skip("want:")) {
        progress.wanted = readSpeed(cursor);
        cursor.skipBlanks();
    }
    if (!cursor.skip("K/sec"))
        throw cursor.failure(Message::tr("the unit %1", {QStringLiteral("K/sec")}));
    cursor.skipBlanks();
    progress.stalled = cursor.skip("(stalled)");
    expectEnd(cursor);
}

// "[===>....] sync'ed: 12.3% (LEFT/TOTAL)U". The bar is redundant, and typeset copies use other
// dots and apostrophes. Kernel 2.6.39 omits the line break before "finish:".
void readProgress(Cursor &cursor, std::optional<SyncProgress> &progress)
{
    progress.emplace();
    const bool closed = cursor.skipPast("]");
    cursor.skipBlanks();
    progress->kind = cursor.peek() == 'v' ? SyncKind::Verify : SyncKind::Resync;
    const Cursor start = cursor;
    const QByteArrayView word = cursor.until(':');
    const bool resync = word.startsWith("sync") && word.endsWith("ed");
    if (!closed || (!resync && word != QByteArrayView("verified")) || !cursor.skip(':'))
        throw start.failure(
            Message::tr("%1 or %2", {QStringLiteral("sync'ed:"), QStringLiteral("verified:")}));
    readPercent(cursor, *progress);
    readRemainingAndTotal(cursor, *progress);
    if (cursor.skipPast("finish:"))
        return readFinishLine(cursor, *progress);
    cursor.skipBlanks();
    if (!cursor.skip("queue_delay:")) // 8.3.8 only
        expectEnd(cursor);
}
} // namespace Core::ProcDrbdLine
