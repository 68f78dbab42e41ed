// SPDX-License-Identifier: Apache-2.0
// The texts that make up each version of a post-mortem.
import type { Postmortem } from '$proto/postmortem_pb';

export interface Part {
  field: 'whatHappened' | 'remedy' | 'publicTitle' | 'apology' | 'publicWhatHappened' | 'publicRemedy';
  path: string; // in an update mask
  label: string;
  hint: string;
}

export const whatHappened: Part = {
  field: 'whatHappened',
  path: 'what_happened',
  label: 'What happened',
  hint: 'The impact, the causes, and what went well or badly',
};
export const remedy: Part = {
  field: 'remedy',
  path: 'remedy',
  label: 'What we are changing',
  hint: 'What changes, so that it does not happen again',
};
export const publicTitle: Part = { field: 'publicTitle', path: 'public_title', label: 'Title (optional)', hint: '' };
export const apology: Part = {
  field: 'apology',
  path: 'apology',
  label: 'Apology',
  hint: 'Say who was affected, and that you are sorry',
};
export const publicWhatHappened: Part = {
  ...whatHappened,
  field: 'publicWhatHappened',
  path: 'public_what_happened',
  hint: 'The events and their causes, without internal names',
};
export const publicRemedy: Part = { ...remedy, field: 'publicRemedy', path: 'public_remedy' };

export const partsOf = (isPublic: boolean) =>
  isPublic ? [publicTitle, apology, publicWhatHappened, publicRemedy] : [whatHappened, remedy];

// Until its versions are separate, a post-mortem on the status page has the same text in both.
export function storedText(postmortem: Postmortem, { field }: Part) {
  if (postmortem.onStatusSite && !postmortem.separateVersions) {
    if (field === 'publicWhatHappened') field = 'whatHappened';
    if (field === 'publicRemedy') field = 'remedy';
  }
  return postmortem[field].replaceAll('\r\n', '\n'); // as a text area has it
}
