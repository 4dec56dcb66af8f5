import { useEffect, useEffectEvent, useRef, useState, type ComponentProps } from 'react';
import type { NumberRange } from '../../core/simulation/settings.js';
import type { Playhead } from '../store/state/playhead.js';
import { useApp } from './app-context.js';
import { TEXT_UPDATE_INTERVAL_MS } from './frame-loop.js';
import type { Markup } from './jsx/jsx-runtime.js';
import { parseMs } from './parse-ms.js';

interface Props extends Pick<ComponentProps<'input'>, 'aria-label' | 'aria-describedby'> {
  /** The current value. The frame loop writes it, except while the user is typing. */
  readonly textAt: (playhead: Playhead) => string;
  readonly limits: NumberRange;
  readonly onCommit: (ms: number) => void;
  readonly onValidityChange: (isValid: boolean) => void;
  readonly onFocus?: () => void;
}

/** A field for a time in ms. Enter or leaving the field commits a changed value, and Escape discards it. */
export function MsInput({
  textAt,
  limits,
  onCommit,
  onValidityChange,
  onFocus,
  ...attributes
}: Props): Markup {
  const { raftarium, frames } = useApp();
  const input = useRef<HTMLInputElement>(null);
  const isEdited = useRef(false);
  const [hasFocus, setHasFocus] = useState(false);

  function showCurrentValue(): void {
    const text = textAt(raftarium.visiblePlayhead());
    isEdited.current = false;
    if (input.current !== null && input.current.value !== text) input.current.value = text;
  }

  /** Returns false if the typed text is invalid. */
  function commit(): boolean {
    if (!isEdited.current || input.current === null) return true;
    isEdited.current = false;
    const [typed, current] = [input.current.value, textAt(raftarium.visiblePlayhead())];
    const ms = parseMs(typed, limits);
    const isValid = ms !== null || typed === current;
    onValidityChange(isValid);
    if (ms !== null && ms !== parseMs(current, limits)) onCommit(ms);
    showCurrentValue();
    return isValid;
  }

  const onFrame = useEffectEvent((): void => {
    if (!isEdited.current) showCurrentValue();
  });
  useEffect(() => frames.add(() => onFrame(), TEXT_UPDATE_INTERVAL_MS), [frames]);

  const onWindowKeyDown = useEffectEvent(({ key }: KeyboardEvent): void => {
    if (key !== 'Escape') return;
    showCurrentValue();
    onValidityChange(true);
  });
  const onWindowPointerDown = useEffectEvent(({ target }: PointerEvent): void => {
    if (target !== input.current) commit();
  });
  // These listeners must run before the page's own. The page blurs a field on Escape, which would commit it, and a
  // click outside a menu removes the menu's field without a blur event.
  useEffect(() => {
    const view = input.current?.ownerDocument.defaultView;
    if (!hasFocus || !view) return undefined;
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    view.addEventListener('keydown', (event) => onWindowKeyDown(event), options);
    view.addEventListener('pointerdown', (event) => onWindowPointerDown(event), options);
    return () => listeners.abort();
  }, [hasFocus]);

  return (
    <input
      {...attributes}
      ref={input}
      inputMode="numeric"
      autoComplete="off"
      onInput={() => {
        isEdited.current = true;
        onValidityChange(true);
      }}
      onFocus={({ target }) => {
        setHasFocus(true);
        onFocus?.();
        showCurrentValue();
        target.select();
      }}
      onBlur={() => {
        setHasFocus(false);
        commit();
      }}
      onKeyDown={({ key, currentTarget }) => {
        if (key !== 'Enter') return;
        // Leave the field, so that the arrow keys and Space control the run again.
        if (commit()) currentTarget.blur();
        else currentTarget.select();
      }}
    />
  );
}
