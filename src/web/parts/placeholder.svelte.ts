// SPDX-License-Identifier: Apache-2.0
import { combined, placeholder, unsettled, type Answers } from '../api/reads';

// What <None> and <Empty> show instead of their text, or undefined. Without answers of their own, they wait for all
// reads of the screen. A read that begins later, such as a dialog's, does not take their text back.
export function placeholderFor(answers: () => Answers | undefined): () => string | undefined {
  let screen = $state(placeholder(combined(unsettled.value)));
  $effect(() => {
    if (screen) return unsettled.subscribe((reads) => (screen = placeholder(combined(reads))));
  });
  return () => {
    const own = answers();
    return own ? placeholder(own) : screen;
  };
}
