// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/opensslexit.h"

#include <openssl/crypto.h>

const int binomeOpenSslOutlivesThreads = OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
