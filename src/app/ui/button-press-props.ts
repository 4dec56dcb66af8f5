import type { KeyboardEvent } from 'react';

/** Properties that make a drawing a button: the pointer, Enter and Space press it. */
export function buttonPressProps(action: () => void) {
  return {
    onClick: action,
    onKeyDown(event: KeyboardEvent) {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      action();
    },
  };
}
