import { useSlice } from '../../ui/app-context.js';
import { Form, type FormProps } from './form.js';
import { FormBeyond } from './beyond.js';

export function ClientForm(props: Pick<FormProps, 'to'>) {
  const isBeyond = useSlice(({ moment }) => moment.world.capabilities.length > 0);
  return isBeyond ? <FormBeyond {...props} /> : <Form {...props} />;
}
