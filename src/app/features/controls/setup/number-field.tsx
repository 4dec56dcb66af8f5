import { useEffect, useId, useRef } from 'react';
import { isInRange, type NumberRange } from '../../../../core/simulation/settings.js';
import type { ClusterSetupWords } from '../../../../i18n/en/cluster-setup.js';
import { clusterSetupWords } from '../../../../i18n/catalogs/cluster-setup.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import './number-field.css';

export function useClusterSetupWords(): ClusterSetupWords {
  return useLocalizedCatalog(clusterSetupWords);
}

interface NumberInputProps {
  readonly id?: string;
  readonly label: string;
  readonly value: number;
  readonly limit: NumberRange;
  /** Values in this range take effect while they are typed. */
  readonly typingLimit?: NumberRange;
  readonly onFocus?: () => void;
  readonly onChange: (value: number) => void;
}

export function NumberField({ unit, ...input }: NumberInputProps & { readonly unit: string }) {
  const words = useClusterSetupWords();
  const id = useId();
  return (
    <p className="number-field spread">
      <label htmlFor={id}>{input.label}</label>
      <span>
        <NumberInput id={id} {...input} />
        {unit} <small className="caption faint">{words.limits(...input.limit)}</small>
      </span>
    </p>
  );
}

/** An integer within limits. A value outside them is corrected when the field loses the focus. */
export function NumberInput({
  id,
  label,
  value,
  limit: [min, max],
  typingLimit,
  onFocus,
  onChange,
}: NumberInputProps) {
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
    <input
      id={id}
      ref={input}
      type="number"
      aria-label={label}
      min={min}
      max={max}
      step={1}
      defaultValue={value}
      onChange={({ target: { valueAsNumber: typed } }) => {
        if (typingLimit && Number.isInteger(typed) && isInRange(typed, typingLimit))
          onChange(typed);
      }}
      onFocus={onFocus}
      onBlur={commit}
      onKeyDown={(event) => {
        if (event.key === 'Enter') commit();
      }}
    />
  );
}
