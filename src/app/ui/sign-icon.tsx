import { Check, X } from 'lucide-react';
import type { Markup } from './jsx/jsx-runtime.js';

/** A tick or a cross within a line of text. The page's fonts have neither, and each system draws them differently. */
export function SignIcon({ isTick }: { readonly isTick: boolean }): Markup {
  const Icon = isTick ? Check : X;
  return <Icon className="sign-icon" size="1em" strokeWidth={3} aria-hidden="true" />;
}
