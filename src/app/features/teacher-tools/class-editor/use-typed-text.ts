import { useState, useEffect, useLayoutEffect, useRef, type ChangeEvent } from 'react';
import { useStore } from 'zustand';
import { textDirectionOf, type TextDirection } from '../../../ui/text-direction.js';
import type { ClassEditor } from './class-editor.js';

/** After a pause of this many ms, further typing is a new change for Undo. */
const TYPING_PAUSE_MS = 10_000;

interface FieldProps {
  /** Tells `listenForUndo` that this field's text belongs to the class. */
  readonly 'data-class-text': true;
  readonly value: string;
  readonly dir: TextDirection;
  readonly maxLength: number;
  readonly onChange: (event: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => void;
  readonly onBlur: () => void;
}

const withInputAtEnd = (text: string, { inputType, data }: InputEvent): string =>
  inputType === 'deleteContentBackward' ? text.replace(/.$/su, '') : text + (data ?? '');

/**
 * Returns the props of a field that saves each keystroke. While the user types, it shows their text instead of the saved
 * one, which differs if the field is empty.
 */
export function useTypedText(
  editor: ClassEditor,
  saved: string,
  maxLength: number,
  save: (text: string) => void,
): FieldProps {
  const [typed, setTyped] = useState<string | null>(null);
  // An emptied field must show the saved text again after Undo.
  useEffect(
    () =>
      editor.store.subscribe(({ notice }) => {
        if (notice instanceof Object && 'direction' in notice) setTyped(null);
      }),
    [editor],
  );
  const lastInputAt = useRef(0);
  function enter(entered: string): void {
    // A generated text can exceed the limit, which browsers do not enforce while it is being shortened.
    const text = entered.slice(0, maxLength);
    editor.type(() => save(text));
    setTyped(text);
    if (text.length === maxLength) editor.notify('textFull');
  }
  // After Undo, the field shows the old text until the item has been reopened. Keys wait for the restored text.
  const waitingInputs = useRef<InputEvent[]>([]);
  const isRestored = useStore(editor.store, ({ pendingSteps }) => pendingSteps === 0);
  useLayoutEffect(() => {
    if (isRestored && waitingInputs.current.length > 0)
      enter(waitingInputs.current.splice(0).reduce(withInputAtEnd, saved));
  });
  return {
    'data-class-text': true,
    value: typed !== null && ['', saved.trim()].includes(typed.trim()) ? typed : saved,
    dir: textDirectionOf(saved),
    maxLength,
    onChange({ target, timeStamp, nativeEvent }) {
      if (timeStamp - lastInputAt.current > TYPING_PAUSE_MS) editor.history.endTyping();
      lastInputAt.current = timeStamp;
      if (editor.state.pendingSteps > 0) waitingInputs.current.push(nativeEvent as InputEvent);
      else enter(target.value);
    },
    onBlur() {
      setTyped(null);
      editor.history.endTyping();
    },
  };
}
