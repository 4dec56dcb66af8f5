import { useState, type ChangeEvent } from 'react';
import type { ClassEditor } from './class-editor.js';

interface FieldProps {
  readonly value: string;
  readonly maxLength: number;
  readonly onChange: (event: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => void;
  readonly onBlur: () => void;
}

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
  return {
    value: typed !== null && ['', saved.trim()].includes(typed.trim()) ? typed : saved,
    maxLength,
    onChange({ target }) {
      // A generated text can exceed the limit, which browsers do not enforce while it is being shortened.
      const text = target.value.slice(0, maxLength);
      setTyped(text);
      save(text);
      if (text.length === maxLength) editor.notify('textFull');
    },
    onBlur: () => setTyped(null),
  };
}
