# Quorate as a container: static files and NGINX, without root, on port 8080.
#   docker build -f deploy/Dockerfile -t quorate .
#   docker run --rm --read-only --tmpfs /tmp -p 8080:8080 quorate
FROM node:26-slim AS build
WORKDIR /src
COPY package.json package-lock.json ./
RUN npm ci
COPY . .
RUN npx vite build
# NGINX sends these, instead of compressing each answer anew.
RUN find dist -type f -size +1k -regex '.*\.\(html\|css\|js\|json\|svg\)' -exec gzip -9kn {} +

FROM nginxinc/nginx-unprivileged:stable-alpine
COPY deploy/nginx.conf /etc/nginx/conf.d/default.conf
COPY --from=build /src/dist /usr/share/nginx/html
EXPOSE 8080
