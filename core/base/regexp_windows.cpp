// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Qt keeps the PCRE2 JIT stack in a thread_local object, and MinGW frees such objects before it
// calls their destructors. A thread that used a regular expression therefore frees an invalid
// pointer on exit, and sometimes crashes. The linker redirects that call here (--wrap), which leaks
// about 32 KiB for each thread that needed the stack.
extern "C" void __wrap_pcre2_jit_stack_free_16(void *)
{
}
