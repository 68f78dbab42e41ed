// SPDX-License-Identifier: Apache-2.0
// The channels in which the open provider's bot can post, for its form to suggest.
import { Channel } from '$proto/contact_pb';
import type { ProviderKind } from '$proto/provider_pb';

let names = $state.raw<string[]>([]);

export function setKnownChannels(channels: string[]): void {
  names = channels;
}

export const knownChannels = ({ channel }: ProviderKind): string[] => (channel === Channel.TEAMS_BOT ? names : []);
