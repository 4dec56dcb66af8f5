import type { ComponentProps } from 'react';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';

interface Props extends ComponentProps<'select'> {
  readonly text: string;
}

/**
 * A drop-down that looks like the buttons beside it. An iPhone zooms in on a field with text as small as theirs, so the
 * field lies invisibly over its text.
 */
export function MenuSelect({ text, className = '', ...select }: Props): Markup {
  return (
    <div className={`menu-select ${className}`}>
      <span aria-hidden="true">{text}</span>
      <select {...select} />
    </div>
  );
}
