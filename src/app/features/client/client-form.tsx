import { Suspense } from 'react';
import { useSlice } from '../../ui/app-context.js';
import { fetched } from '../../ui/lazy-component.js';
import { Form, type FormProps } from './form.js';

/** Fetched for the first cluster that goes beyond Figure 2. */
const FormBeyond = fetched(async () => (await import('./beyond.js')).FormBeyond, Form);

export function ClientForm(props: Pick<FormProps, 'to'>) {
  const isBeyond = useSlice(({ moment }) => moment.world.capabilities.length > 0);
  return isBeyond ? (
    <Suspense>
      <FormBeyond {...props} />
    </Suspense>
  ) : (
    <Form {...props} />
  );
}
