// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"

#include <QDateTime>
#include <QStringList>

#include <array>
#include <chrono>
#include <concepts>
#include <functional>
#include <optional>

namespace Ctl
{
// Writes a JSON document in call order (QJsonObject sorts its keys) without building a tree first,
// because users read it and tests compare it. An unknown value is null: an empty optional, an
// invalid time, or an empty string passed to orNull().
class JsonWriter
{
public:
    enum class Layout : quint8 { Indented, OneLine };
    explicit JsonWriter(Layout layout = Layout::Indented) : m_layout(layout) { }

    void beginObject() { begin('{'); }
    void endObject() { end('}'); }
    void beginArray() { begin('['); }
    void endArray() { end(']'); }
    void key(QByteArrayView name);

    void null() { writeRaw("null"); }
    void value(bool truth) { writeRaw(truth ? "true" : "false"); }
    void value(int number) { value(qint64(number)); }
    void value(quint32 number) { value(qint64(number)); }
    void value(qint64 number) { writeRaw(QByteArray::number(number)); }
    void value(quint64 number) { writeRaw(QByteArray::number(number)); }
    void value(double number); // the shortest round-trip text; null if not finite
    void value(const QString &text);
    void value(QByteArrayView utf8) { value(QString::fromUtf8(utf8)); }
    void value(const char *text) { value(QByteArrayView(text)); }
    void value(const QDateTime &at); // with milliseconds
    void value(Core::Bytes amount) { value(amount.value); }
    template <typename Rep, typename Period> void value(std::chrono::duration<Rep, Period> time)
    {
        value(qint64(time.count())); // the key's name states the unit
    }
    template <typename Tag> void value(const Core::Name<Tag> &name) { value(name.text()); }
    template <typename T> void value(const QList<T> &all)
    {
        array(all, [](JsonWriter &json, const T &element) { json.value(element); });
    }
    // For a callable that writes the value itself, such as listOf() or orNull().
    template <std::invocable<JsonWriter &> Write> void value(const Write &write) { write(*this); }
    template <typename T> void value(const std::optional<T> &maybe)
    {
        if (maybe)
            value(*maybe);
        else
            null();
    }

    template <typename T> void member(QByteArrayView name, const T &it)
    {
        key(name);
        value(it);
    }
    class Member
    {
    public:
        template <typename T>
        Member(const char *name, const T &it)
            : m_name(name), m_write([it](JsonWriter &json) { json.value(it); })
        {
        }

    private:
        friend class JsonWriter;
        const char *m_name;
        std::function<void(JsonWriter &)> m_write;
    };
    void members(std::initializer_list<Member> all);
    void object(std::initializer_list<Member> all)
    {
        beginObject();
        members(all);
        endObject();
    }
    // Writes an array, calling `write` for each element.
    template <typename List, typename Write> void array(const List &list, Write write)
    {
        beginArray();
        for (const auto &element : list)
            write(*this, element);
        endArray();
    }

    QByteArray document() const { return m_text + '\n'; } // call when the document is complete

private:
    void begin(char bracket);
    void end(char bracket);
    void writeRaw(QByteArrayView text);
    void writeSeparator(); // comma and newline before the next key or element
    void breakLine();

    QByteArray m_text;
    Layout m_layout;
    int m_depth = 0;
    bool m_first = true; // no item yet in the innermost object or array
    bool m_afterKey = false;
};

// The name of a state for scripts, from a table in enum order; empty if it has none.
template <typename State, size_t size>
QString stateKeyword(const std::array<const char *, size> &words, State state)
{
    return size_t(state) < size ? QString::fromLatin1(words[size_t(state)]) : QString();
}

inline std::optional<QString> orNull(const QString &text)
{
    return text.isEmpty() ? std::nullopt : std::optional(text);
}
template <typename Tag> std::optional<QString> orNull(const Core::Name<Tag> &name)
{
    return orNull(name.text());
}
// Writes an optional value with `write`. The value must outlive the result, as with listOf().
template <typename T, typename Write> auto orNull(const std::optional<T> &maybe, Write write)
{
    return [&maybe, write](JsonWriter &json) { maybe ? write(json, *maybe) : json.null(); };
}
template <typename List, typename Write> auto listOf(const List &list, Write write)
{
    return [&list, write](JsonWriter &json) { json.array(list, write); };
}
template <typename List, typename Write>
auto optionalListOf(const std::optional<List> &list, Write write)
{
    return orNull(list, [write](JsonWriter &json, const List &all) { json.array(all, write); });
}
// Like listOf(), for a map: `write` receives an iterator to each entry, with its key() and value.
template <typename Map, typename Write> auto listOfEntries(const Map &map, Write write)
{
    return [&map, write](JsonWriter &json) {
        json.beginArray();
        for (auto entry = map.cbegin(); entry != map.cend(); ++entry)
            write(json, entry);
        json.endArray();
    };
}
} // namespace Ctl
