import type { MouseEvent, ReactNode, SyntheticEvent } from 'react';

interface Props {
  readonly className?: string;
  readonly onSubmit: () => void;
  /** Must include a button with `type="submit"`. */
  readonly children: ReactNode;
}

/**
 * A form that also works in a sandboxed frame without `allow-forms`. Browsers fire no `submit` event there, but Enter
 * in a field still clicks the submit button.
 */
export function Form({ className, onSubmit, children }: Props) {
  function submit(event: SyntheticEvent): void {
    event.preventDefault();
    onSubmit();
  }
  function onClick(event: MouseEvent): void {
    if ((event.target as Element).closest('[type="submit"]:enabled') !== null) submit(event);
  }
  return (
    <form className={className} onClickCapture={onClick} onSubmit={submit} noValidate>
      {children}
    </form>
  );
}
