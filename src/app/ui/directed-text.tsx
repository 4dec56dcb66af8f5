import type { Markup } from './jsx/jsx-runtime.js';
import { textDirectionOf } from './text-direction.js';

/** A user's text among other text. It keeps the direction of its own language. */
export function DirectedText({ text }: { readonly text: string }): Markup {
  return <bdi dir={textDirectionOf(text)}>{text}</bdi>;
}
