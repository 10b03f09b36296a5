import { Pipe, PipeTransform } from '@angular/core';
import { readable } from '../model/values';

/** {@link readable} for templates. */
@Pipe({ name: 'message' })
export class MessagePipe implements PipeTransform {
  transform(text: string | undefined): string {
    return readable(text);
  }
}
