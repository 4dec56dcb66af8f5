import { useEffect, useId, useRef } from 'react';
import type { SettingsWords } from '../../../i18n/en/settings.js';
import { settingsWords } from '../../../i18n/catalogs/settings.js';
import { useCatalogWords } from '../../ui/app-context.js';
import './number-field.css';

export function useSettingsWords(): SettingsWords {
  return useCatalogWords(settingsWords);
}

type NumberRange = readonly [number, number];

/** Two fields for a range in ms. */
export function MinMaxFields({
  from,
  to,
  value: [min, max],
  limit,
  onChange,
}: {
  readonly from: string;
  readonly to: string;
  readonly value: NumberRange;
  readonly limit: NumberRange;
  readonly onChange: (range: NumberRange) => void;
}) {
  const { ms } = useSettingsWords();
  // Each end moves the other one if necessary, so the range stays valid.
  return (
    <>
      <NumberField
        label={from}
        unit={ms}
        value={min}
        limit={limit}
        onChange={(value) => onChange([value, Math.max(value, max)])}
      />
      <NumberField
        label={to}
        unit={ms}
        value={max}
        limit={limit}
        onChange={(value) => onChange([Math.min(value, min), value])}
      />
    </>
  );
}

interface NumberFieldProps {
  readonly label: string;
  readonly unit: string;
  readonly value: number;
  readonly limit: NumberRange;
  readonly onChange: (value: number) => void;
}

/** An integer within limits. A value outside them is corrected when the field loses the focus. */
export function NumberField({ label, unit, value, limit: [min, max], onChange }: NumberFieldProps) {
  const words = useSettingsWords();
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (input.current !== null) input.current.value = `${value}`;
  }, [value]);
  function commit(): void {
    const field = input.current;
    if (field === null) return;
    const typed = Number.isNaN(field.valueAsNumber) ? value : Math.round(field.valueAsNumber);
    const clamped = Math.min(max, Math.max(min, typed));
    field.value = `${clamped}`;
    if (clamped !== value) onChange(clamped);
  }
  return (
    <p className="number-field">
      <label htmlFor={id}>{label}</label>
      <span>
        <input
          id={id}
          ref={input}
          type="number"
          min={min}
          max={max}
          step={1}
          defaultValue={value}
          onBlur={commit}
          onKeyDown={(event) => {
            if (event.key === 'Enter') commit();
          }}
        />
        {unit} <small>{words.limits(min, max)}</small>
      </span>
    </p>
  );
}
