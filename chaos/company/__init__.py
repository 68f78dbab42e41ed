# SPDX-License-Identifier: Apache-2.0
"""The soak of a whole company: chaos/soak.sh --company."""
