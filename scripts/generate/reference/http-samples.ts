import type { OperationModel } from "@diminuendo/typespec-protocol/model";
import { shellQuoted } from "../../../packages/strings/shell-words.ts";
import { type ExampleRequest, parametersIn } from "../example-requests.ts";

const BOUNDARY = "boundary";

/** Renders a request as an HTTP message. */
export function inHttp(operation: OperationModel, request: ExampleRequest): string {
  const head = [`${operation.method} ${targetOf(operation, request)} HTTP/1.1`, ...headersOf(operation, request)];
  const body = bodyOf(operation, request);
  if (!operation.takesFiles) return [...head, ...(body === null ? [] : ["", body])].join("\n");
  const { name, content } = request.file;
  const part = [`--${BOUNDARY}`, `content-disposition: form-data; name="file"; filename="${name}"`, "", content, `--${BOUNDARY}--`];
  return [...head, `content-type: multipart/form-data; boundary=${BOUNDARY}`, "", ...part].join("\n");
}

/** Renders a request as a command of a POSIX shell. @param accept media type of a stream to follow */
export function inCurl(operation: OperationModel, request: ExampleRequest, url: string, accept?: string): string {
  const { method, takesFiles } = operation;
  const body = bodyOf(operation, request);
  const lines = [
    `curl ${accept ? "-N " : ""}${method === "GET" ? "" : `-X ${method} `}${shellQuoted(url + targetOf(operation, request))}`,
    ...[...headersOf(operation, request), ...(accept ? [`accept: ${accept}`] : [])].map((header) => `-H ${shellQuoted(header)}`),
    ...(request.sender === "browser" ? [`-H 'origin: ${url}' -H 'cookie: COOKIES'`] : []),
    ...(body === null ? [] : [`--data-binary ${shellQuoted(body.replaceAll("\n", request.body === null ? "\n" : "\n  "))}`]),
    ...(takesFiles ? [`-F 'file=@-;filename=${request.file.name}' <<'END'\n${request.file.content}\nEND`] : []),
  ];
  return lines.join(" \\\n  ");
}

function targetOf({ path }: OperationModel, request: ExampleRequest): string {
  const ids = parametersIn(request, "path");
  const query = new URLSearchParams(parametersIn(request, "query"));
  return path.replaceAll(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(ids[name] ?? "")) + (query.size === 0 ? "" : `?${query}`);
}

function headersOf({ authenticated, takesBytes, takesForm }: OperationModel, request: ExampleRequest): string[] {
  const ofFields = takesForm ? "application/x-www-form-urlencoded" : "application/json";
  const mediaType = request.body === null ? takesBytes?.replace("*/*", "text/plain") : ofFields;
  return [
    ...(authenticated ? ["authorization: Bearer API_KEY"] : []),
    ...Object.entries(parametersIn(request, "header")).map(([name, value]) => `${name}: ${value}`),
    ...(mediaType === undefined ? [] : [`content-type: ${mediaType}`]),
  ];
}

function bodyOf({ takesBytes, takesForm }: OperationModel, { body, file }: ExampleRequest): string | null {
  if (takesBytes) return file.content;
  if (takesForm) return String(new URLSearchParams(body as Record<string, string>));
  return body === null ? null : JSON.stringify(body, null, 2);
}
